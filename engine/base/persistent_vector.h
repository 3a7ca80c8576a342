// PersistentVector<T>: a sequence that supports appending, truncating and removing from the front. Copies share their
// chunks, so copying is O(1), and a later change clones at most one chunk and the chunk list. It is used for logs and
// other growing lists to keep simulator checkpoints cheap.
#pragma once

#include <algorithm>
#include <cstddef>
#include <memory>
#include <vector>

#include "engine/base/check.h"

namespace qs {

template <class T>
class PersistentVector {
public:
    std::size_t size() const { return m_size; }
    bool empty() const { return m_size == 0; }

    /// Requires: index < size().
    const T& operator[](std::size_t index) const {
        QS_CHECK(index < m_size);
        const std::size_t at = m_offset + index;
        return (*(*m_chunks)[at / ChunkSize])[at % ChunkSize];
    }
    const T& back() const { return (*this)[m_size - 1]; }

    /// Returns an element for modification, without affecting the copies of the sequence. Requires: index < size().
    T& modify(std::size_t index) {
        QS_CHECK(index < m_size);
        const std::size_t at = m_offset + index;
        return detach(detachChunkList()[at / ChunkSize])[at % ChunkSize];
    }
    void push_back(T value) {
        Chunks& list = detachChunkList();
        if ((m_offset + m_size) % ChunkSize == 0) {
            list.push_back(std::make_shared<Chunk>());
            // The first chunk is not preallocated, which saves memory for short sequences.
            if (m_size > 0) list.back()->reserve(ChunkSize);
        }
        detach(list.back()).push_back(std::move(value));
        ++m_size;
    }

    /// Keeps the first `count` elements. Requires: count <= size().
    void truncate(std::size_t count) {
        QS_CHECK(count <= m_size);
        if (count == m_size) return;
        if (count == 0) return clear();
        const std::size_t end = m_offset + count;
        Chunks& list = detachChunkList();
        list.resize((end + ChunkSize - 1) / ChunkSize);
        if (end % ChunkSize != 0) {
            Chunk& last = detach(list.back());
            last.erase(last.begin() + static_cast<std::ptrdiff_t>(end % ChunkSize), last.end());
        }
        m_size = count;
    }

    /// Removes the first `count` elements. Their memory is freed one whole chunk at a time. Requires: count <= size().
    void dropFront(std::size_t count) {
        QS_CHECK(count <= m_size);
        if (count == m_size) return clear();
        m_offset += count;
        m_size -= count;
        if (m_offset < ChunkSize) return;
        Chunks& list = detachChunkList();
        list.erase(list.begin(), list.begin() + static_cast<std::ptrdiff_t>(m_offset / ChunkSize));
        m_offset %= ChunkSize;
    }

    void clear() {
        m_chunks.reset();
        m_offset = 0;
        m_size = 0;
    }

private:
    static constexpr std::size_t ChunkSize = 128;
    using Chunk = std::vector<T>;
    using Chunks = std::vector<std::shared_ptr<Chunk>>;

    Chunks& detachChunkList() {
        if (!m_chunks) {
            m_chunks = std::make_shared<Chunks>();
        } else if (m_chunks.use_count() > 1) {
            m_chunks = std::make_shared<Chunks>(*m_chunks);
        }
        return *m_chunks;
    }
    static Chunk& detach(std::shared_ptr<Chunk>& chunk) {
        if (chunk.use_count() > 1) {
            auto copy = std::make_shared<Chunk>();
            copy->reserve(std::min(ChunkSize, 2 * chunk->size()));
            copy->assign(chunk->begin(), chunk->end());
            chunk = std::move(copy);
        }
        return *chunk;
    }

    std::shared_ptr<Chunks> m_chunks;
    std::size_t m_offset = 0;  ///< The number of removed elements still stored in the first chunk.
    std::size_t m_size = 0;
};

}  // namespace qs
