// apt install libzookeeper-mt-dev; gcc config.c -lzookeeper_mt
#define THREADED
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

enum { RUN_SECONDS = 1 };
static atomic_int changed;  // a watch has fired, or the connection state has changed
static void on_event(zhandle_t *zk, int type, int state, const char *path, void *context) { changed = 1; }

// Publishes a value once, prints the current value, and watches it.
static int refresh(zhandle_t *zk) {
    static int published;
    if (!published) {
        zoo_create(zk, "/config", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
        int rc = zoo_set(zk, "/config", "blue", 4, -1);
        if (rc != ZOK) return rc;
        published = 1;
    }
    char value[100];
    int length = sizeof value;
    struct Stat stat;
    int rc = zoo_get(zk, "/config", 1, value, &length, &stat);
    if (rc == ZOK) printf("version %d %.*s\n", stat.version, length > 0 ? length : 0, value);
    return rc;
}

int main(void) {
    const char *servers = getenv("ZOOKEEPER_HOSTS");
    if (!servers) servers = "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183";
    setlinebuf(stdout);
    zhandle_t *zk = zookeeper_init(servers, on_event, 10000, NULL, NULL, 0);
    int rc = ZCONNECTIONLOSS;
    for (int steps = RUN_SECONDS * 100; steps > 0; --steps, usleep(10000)) {
        if (zoo_state(zk) == ZOO_EXPIRED_SESSION_STATE) {  // the watch is gone
            zookeeper_close(zk);
            zk = zookeeper_init(servers, on_event, 10000, NULL, NULL, 0);
        }
        if (atomic_exchange(&changed, 0) || rc != ZOK) rc = refresh(zk);
    }
    zookeeper_close(zk);
    return rc != ZOK;
}
