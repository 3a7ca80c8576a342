// Loaded with LD_PRELOAD, delays each fdatasync() by 600 ms while the file $SLOW_FSYNC_FLAG exists.
#define _GNU_SOURCE
#include <poll.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <unistd.h>

int fdatasync(int descriptor) {
    const char* flag = getenv("SLOW_FSYNC_FLAG");
    if (flag && access(flag, F_OK) == 0) poll(NULL, 0, 600);
    return (int)syscall(SYS_fdatasync, descriptor);
}
