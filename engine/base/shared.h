// Shared<T>: an immutable, reference-counted value behind a handle of one pointer. The count is atomic, so copies may
// be destroyed on any thread.
#pragma once

#include <atomic>
#include <cstdint>
#include <utility>

namespace qs {

/// Reference count inside the object that it belongs to.
class RefCount {
public:
    RefCount() = default;
    RefCount(const RefCount&) {}  // a copied object starts with a count of its own
    RefCount& operator=(const RefCount&) { return *this; }
    void ref() { m_count.fetch_add(1, std::memory_order_relaxed); }
    /// Returns true when the caller was the last holder.
    bool release() { return m_count.fetch_sub(1, std::memory_order_acq_rel) == 1; }
    /// Whether the caller is the only holder. The object may be changed only if this is true.
    bool isUnique() const { return m_count.load(std::memory_order_acquire) == 1; }

private:
    std::atomic<std::uint32_t> m_count{1};
};

/// Handle of a shared value; null when made without a value. Equality is identity, as with std::shared_ptr.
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
