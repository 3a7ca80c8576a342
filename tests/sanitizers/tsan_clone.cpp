// Linked into the Qt programs of the ThreadSanitizer build. QProcess starts a program in a clone that shares memory
// with its parent until exec. The sanitizer then ignores the parent's thread too, so it misses that thread's races and
// reports false ones. This replacement for clone() gives the child its own memory.
#include <linux/sched.h>

/// The sanitizer's own clone().
extern "C" int __interceptor_clone(int (*function)(void*), void* stack, int flags, void* argument, int* parentId,
                                   void* tls, int* childId);

extern "C" int clone(int (*function)(void*), void* stack, int flags, void* argument, int* parentId, void* tls,
                     int* childId) {
    const int unshared = (flags & CLONE_VFORK) != 0 ? flags & ~CLONE_VM : flags;
    return __interceptor_clone(function, stack, unshared, argument, parentId, tls, childId);
}
