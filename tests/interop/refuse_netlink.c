// A library for LD_PRELOAD that acts like a kernel without sock_diag(7), such as gVisor.
#define _GNU_SOURCE
#include <errno.h>
#include <linux/netlink.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <unistd.h>

int socket(int family, int type, int protocol) {
    if (family != AF_NETLINK || protocol != NETLINK_SOCK_DIAG) return (int)syscall(SYS_socket, family, type, protocol);

    errno = EPROTONOSUPPORT;
    return -1;
}
