// apt install libzookeeper-mt-dev; gcc election.c -lzookeeper_mt
#define THREADED
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <zookeeper/zookeeper.h>

enum { RUN_SECONDS = 1 };
static atomic_int changed;  // a watch has fired, or the connection state has changed
static void on_event(zhandle_t *zk, int type, int state, const char *path, void *context) { changed = 1; }
static const char *number(const char *name) { return name + strlen(name) - 10; }

// Joins the queue and waits until this client is first. Returns ZOK and the stat of its znode, or an error code.
static int campaign(zhandle_t *zk, struct Stat *stat) {
    char own[256], before[512], data[64];
    zoo_create(zk, "/election", "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, NULL, 0);
    int rc = zoo_create(zk, "/election/me-lock-", "me", 2, &ZOO_OPEN_ACL_UNSAFE, ZOO_EPHEMERAL | ZOO_SEQUENCE, own, sizeof own);
    struct String_vector queue;
    while (rc == ZOK && (rc = zoo_get_children(zk, "/election", 0, &queue)) == ZOK) {
        before[0] = 0;
        for (int i = 0; i < queue.count; ++i) {
            const char *other = number(queue.data[i]);
            if (strcmp(other, number(own)) < 0 && (!before[0] || strcmp(other, number(before)) > 0))
                snprintf(before, sizeof before, "/election/%s", queue.data[i]);
        }
        deallocate_String_vector(&queue);
        if (!before[0]) return zoo_exists(zk, own, 0, stat);
        int length = sizeof data;
        changed = 0;
        if (zoo_get(zk, before, 1, data, &length, NULL) == ZOK)
            while (!changed) usleep(1000);
    }
    return rc;
}

int main(void) {
    const char *servers = getenv("ZOOKEEPER_HOSTS");
    if (!servers) servers = "127.0.0.1:2181,127.0.0.1:2182,127.0.0.1:2183";
    setlinebuf(stdout);
    // An expired handle cannot be reused, so each attempt opens a new session.
    for (int steps = RUN_SECONDS * 10; steps > 0; usleep(100000)) {
        zhandle_t *zk = zookeeper_init(servers, on_event, 10000, NULL, NULL, 0);
        struct Stat own;
        int rc = campaign(zk, &own);
        if (rc == ZOK) {
            printf("I lead\n");
            // Check before each step. Without a connection, the session can expire unnoticed.
            for (; steps > 0 && zoo_state(zk) == ZOO_CONNECTED_STATE; --steps) usleep(100000);
            printf("I no longer lead\n");
        } else {
            fprintf(stderr, "%s; retrying\n", zerror(rc));
        }
        // Wait for a connection. Closing a disconnected handle leaves the znode in the queue until the session expires.
        while (zoo_exists(zk, "/election", 0, NULL) == ZCONNECTIONLOSS) usleep(100000);
        zookeeper_close(zk);  // closing the session deletes the znode
    }
    return 0;
}
