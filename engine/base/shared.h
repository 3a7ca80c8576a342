// Shared<T>: a pointer-sized handle to an immutable, reference-counted value. The count is atomic, so copies may be
// destroyed on any thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <utility>

namespace qs {

/// An intrusive reference count.
class RefCount {
public:
    RefCount() = default;
    RefCount(const RefCount&) {}  // A copy starts with a fresh count.
    RefCount& operator=(const RefCount&) { return *this; }
    void ref() { m_count.fetch_add(1, std::memory_order_relaxed); }
    /// Returns true if this was the last reference.
    bool release() { return m_count.fetch_sub(1, std::memory_order_acq_rel) == 1; }
    /// Whether the caller holds the only reference. A shared object must not be modified.
    bool isUnique() const { return m_count.load(std::memory_order_acquire) == 1; }

private:
    std::atomic<std::uint32_t> m_count{1};
};

/// A default-constructed handle is null. As with std::shared_ptr, equality compares identity.
template <class T>
class Shared {
public:
    Shared() = default;
    Shared(std::nullptr_t) {}
    explicit Shared(T value) : m_block(new Block{std::move(value), {}}) {}
    Shared(const Shared& other) : m_block(other.m_block) {
        if (m_block) m_block->refCount.ref();
    }
    Shared(Shared&& other) noexcept : m_block(std::exchange(other.m_block, nullptr)) {}
    Shared& operator=(Shared other) noexcept {
        std::swap(m_block, other.m_block);
        return *this;
    }
    ~Shared() {
        if (m_block && m_block->refCount.release()) delete m_block;
    }

    explicit operator bool() const { return m_block != nullptr; }
    const T& operator*() const { return m_block->value; }
    const T* operator->() const { return &m_block->value; }
    friend bool operator==(const Shared&, const Shared&) = default;

private:
    struct Block {
        T value;
        RefCount refCount;
    };
    Block* m_block = nullptr;
};

}  // namespace qs
