// Linked into the test programs of the ThreadSanitizer build. QProcess starts a program in a clone that shares memory
// with its parent until exec. The sanitizer then ignores the parent's thread too, so it misses that thread's races and
// reports false ones. This replacement for clone() gives the child its own memory.
#include <dlfcn.h>
#include <linux/sched.h>

extern "C" int clone(int (*function)(void*), void* stack, int flags, void* argument, int* parentId, void* tls,
                     int* childId) {
    static auto* const next = reinterpret_cast<decltype(clone)*>(::dlsym(RTLD_NEXT, "clone"));
    return next(function, stack, (flags & CLONE_VFORK) != 0 ? flags & ~CLONE_VM : flags, argument, parentId, tls,
                childId);
}
