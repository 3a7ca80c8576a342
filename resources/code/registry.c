// apt install libzookeeper-mt-dev; gcc registry.c -lzookeeper_mt
#define THREADED
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

enum { RUN_SECONDS = 1 };
static atomic_int changed;  // a watch has fired, or the connection state has changed
static void on_event(zhandle_t *zk, int type, int state, const char *path, void *context) { changed = 1; }

// Prints all services, watches the list, and registers this service if necessary.
static int refresh(zhandle_t *zk) {
    const char where[] = "127.0.0.1:8080";
    struct String_vector names;
    zoo_create(zk, "/services", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
    // Set the watch first. An entry of an earlier session can disappear at any time.
    int rc = zoo_get_children(zk, "/services", 1, &names);
    if (rc != ZOK) return rc;
    printf("registered:");
    for (int i = 0; i < names.count; ++i) printf(" %s", names.data[i]);
    printf("\n");
    deallocate_String_vector(&names);
    rc = zoo_create(zk, "/services/billing", where, sizeof where - 1, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL, NULL, 0);
    return rc == ZNODEEXISTS ? ZOK : rc;
}

int main(void) {
    const char *servers = getenv("ZOOKEEPER_HOSTS");
    if (!servers) servers = "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183";
    setlinebuf(stdout);
    zhandle_t *zk = zookeeper_init(servers, on_event, 10000, NULL, NULL, 0);
    int rc = ZCONNECTIONLOSS;
    for (int steps = RUN_SECONDS * 100; steps > 0; --steps, usleep(10000)) {
        if (zoo_state(zk) == ZOO_EXPIRED_SESSION_STATE) {  // the entry and the watch are gone
            zookeeper_close(zk);
            zk = zookeeper_init(servers, on_event, 10000, NULL, NULL, 0);
        }
        if (atomic_exchange(&changed, 0) || rc != ZOK) rc = refresh(zk);
    }
    zookeeper_close(zk);  // closing the session deletes the entry
    return rc != ZOK;
}
