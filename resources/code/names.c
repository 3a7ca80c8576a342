// apt install libzookeeper-mt-dev; gcc names.c -lzookeeper_mt
#define THREADED
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

int main(void) {
    const char *servers = getenv("ZOOKEEPER_HOSTS");
    if (!servers) servers = "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183";
    char path[256];
    for (;; usleep(100000)) {  // an expired handle cannot be reused, so each attempt opens a new session
        zhandle_t *zk = zookeeper_init(servers, NULL, 10000, NULL, NULL, 0);
        zoo_create(zk, "/names", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
        // A retry can leave an unused znode behind. The name is still unique.
        int rc = zoo_create(zk, "/names/order-", "", 0, &ZOO_OPEN_ACL_UNSAFE, ZOO_SEQUENCE, path, sizeof path);
        zookeeper_close(zk);
        if (rc == ZOK) break;
        fprintf(stderr, "%s; retrying\n", zerror(rc));
    }
    printf("my name is %s\n", strrchr(path, '/') + 1);
    return 0;
}
