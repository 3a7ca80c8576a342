// PersistentMap<K, V, Less>: an ordered map with structural sharing (path copying). Copying is O(1); find, insert and
// erase are O(log n). The map is an AVL tree, so its shape and iteration order depend only on the sequence of
// operations.
//
// Less may be transparent. If it has a static order(a, b), that function is used as a three-way comparison. For K =
// std::string, the key is stored inline after the value and exposed as a std::string_view, which Less must accept.
//
// Copies that share nodes may be used and destroyed on different threads. A single copy is not thread-safe.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <functional>
#include <new>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <vector>

#include "engine/base/check.h"
#include "engine/base/shared.h"

namespace qs {

template <class K, class V, class Less = std::less<>>
class PersistentMap {
    static constexpr bool HasInlineKey = std::is_same_v<K, std::string>;

public:
    /// The key type that is passed to and returned from the map.
    using Key = std::conditional_t<HasInlineKey, std::string_view, const K&>;
    class Builder;

    std::size_t size() const { return m_size; }
    bool empty() const { return m_size == 0; }

    template <class Q>
    const V* find(const Q& key) const {
        const Node* n = m_root.get();
        while (n) {
            const int order = orderOf(key, n->key());
            if (order == 0) return &n->value;
            n = order < 0 ? n->left.get() : n->right.get();
        }
        return nullptr;
    }

    /// Returns a mutable pointer to the value for `key`, or null if there is none. Clones any shared nodes between the
    /// root and that entry.
    template <class Q>
    V* findForWrite(const Q& key) {
        // If no tree node on the search path is shared, nothing needs cloning and a single traversal suffices.
        bool shared = false;
        Node* found = m_root.get();
        for (const Ptr* at = &m_root; found; found = at->get()) {
            shared = shared || !at->isUnique();
            const int order = orderOf(key, found->key());
            if (order == 0) break;
            at = order < 0 ? &found->left : &found->right;
        }
        if (!found) return nullptr;
        if (!shared) return &found->value;
        Ptr* slot = &m_root;
        while (true) {
            Node& n = detach(*slot);
            const int order = orderOf(key, n.key());
            if (order == 0) return &n.value;
            slot = order < 0 ? &n.left : &n.right;
        }
    }

    /// Inserts `value`, or replaces the existing value of `key`. Returns the stored value.
    V& insertOrAssign(Key key, V value) {
        if (V* existing = findForWrite(key)) return *existing = std::move(value);
        return insertNew(key, std::move(value));
    }
    /// Adds an entry. Requires: `key` is not in the map.
    V& insertNew(Key key, V value) {
        ++m_size;
        return insert(m_root, key, value);
    }

    template <class Q>
    bool erase(const Q& key) {
        if (!find(key)) return false;
        eraseExisting(key);
        return true;
    }
    /// Requires: `key` is in the map.
    template <class Q>
    void eraseExisting(const Q& key) {
        eraseFrom(m_root, key);
        --m_size;
    }

    /// Calls f(key, value) in ascending order from the first key not less than `from`, until f returns false.
    template <class Q, class F>
    void forEachFrom(const Q& from, F&& f) const {
        walkFrom(m_root.get(), from, f);
    }
    /// Calls f(key, value) for all entries in ascending order.
    template <class F>
    void forEach(F&& f) const {
        walk(m_root.get(), f);
    }

    /// Calls f(key, oldValue, newValue) in ascending order for every key whose entry may differ from the one in
    /// `before`, until f returns false. oldValue is null for an added key, and newValue is null for a removed key.
    /// Shared entries are skipped, so the call takes O(k log n) if k entries have changed since the map was copied.
    template <class F>
    void forEachDifference(const PersistentMap& before, F&& f) const {
        Cursor oldCursor(before.m_root.get());
        Cursor newCursor(m_root.get());
        while (!oldCursor.done() || !newCursor.done()) {
            if (oldCursor.sharesWith(newCursor)) {
                oldCursor.skip();
                newCursor.skip();
            } else if (oldCursor.atSubtree() && (!newCursor.atSubtree() || oldCursor.height() >= newCursor.height())) {
                oldCursor.open();
            } else if (newCursor.atSubtree()) {
                newCursor.open();
            } else {
                const Node* a = oldCursor.entry();
                const Node* b = newCursor.entry();
                const bool isRemoved = !b || (a && Less{}(a->key(), b->key()));
                const bool isAdded = !isRemoved && (!a || Less{}(b->key(), a->key()));
                const Key key = isRemoved ? a->key() : b->key();
                if (a != b && !f(key, isAdded ? nullptr : &a->value, isRemoved ? nullptr : &b->value)) return;
                if (!isAdded) oldCursor.skip();
                if (!isRemoved) newCursor.skip();
            }
        }
    }

private:
    class Ptr;
    /// The fields of a tree node other than its key.
    struct NodeBase {
        explicit NodeBase(V v) : value(std::move(v)) {}
        Ptr left;
        Ptr right;
        RefCount refCount;
        std::uint32_t height : 6 = 1;
        std::uint32_t keySize : 26 = 0;  ///< The key length in bytes, or 0 if the key is not stored inline.
        V value;
    };
    struct KeyMember {
        K key;
    };
    struct NoKeyMember {};
    using KeyBase = std::conditional_t<HasInlineKey, NoKeyMember, KeyMember>;
    struct Node : NodeBase, KeyBase {
        Node(V v, KeyBase k) : NodeBase(std::move(v)), KeyBase(std::move(k)) {}
        char* inlineKeyData() { return reinterpret_cast<char*>(this + 1); }
        Key key() const {
            if constexpr (HasInlineKey) {
                return {const_cast<Node*>(this)->inlineKeyData(), this->keySize};
            } else {
                return KeyMember::key;
            }
        }
    };
    /// A nullable, reference-counted pointer to a node.
    class Ptr {
    public:
        Ptr() = default;
        Ptr(const Ptr& other) : m_node(other.m_node) {
            if (m_node) m_node->refCount.ref();
        }
        Ptr(Ptr&& other) noexcept : m_node(std::exchange(other.m_node, nullptr)) {}
        Ptr& operator=(Ptr other) noexcept {
            std::swap(m_node, other.m_node);
            return *this;
        }
        ~Ptr() {
            if (!m_node || !m_node->refCount.release()) return;
            m_node->~Node();
            ::operator delete(m_node);
        }
        static Ptr make(Key key, V value) {
            Ptr out;
            if constexpr (HasInlineKey) {
                QS_CHECK(key.size() < (1UZ << 26));
                out.m_node = new (::operator new(sizeof(Node) + key.size())) Node(std::move(value), {});
                out.m_node->keySize = static_cast<std::uint32_t>(key.size()) & 0x3ffffff;
                if (!key.empty()) std::memcpy(out.m_node->inlineKeyData(), key.data(), key.size());
            } else {
                out.m_node = new (::operator new(sizeof(Node))) Node(std::move(value), {key});
            }
            return out;
        }
        /// Returns a new node with the same key, value and children.
        Ptr clone() const {
            Ptr out = make(m_node->key(), m_node->value);
            out->left = m_node->left;
            out->right = m_node->right;
            out->height = m_node->height;
            return out;
        }
        bool isUnique() const { return m_node->refCount.isUnique(); }
        Node* get() const { return m_node; }
        explicit operator bool() const { return m_node != nullptr; }
        Node& operator*() const { return *m_node; }
        Node* operator->() const { return m_node; }

    private:
        Node* m_node = nullptr;
    };

    /// An in-order traversal that can skip whole subtrees. open() descends into the current subtree.
    class Cursor {
    public:
        explicit Cursor(const Node* root) { push(root, true); }
        bool done() const { return m_stack.empty(); }
        bool atSubtree() const { return !done() && m_stack.back().isSubtree; }
        bool sharesWith(const Cursor& other) const { return atSubtree() && other.atSubtree() && top() == other.top(); }
        int height() const { return static_cast<int>(top()->height); }
        /// Returns the current entry, or null at the end. Requires: !atSubtree().
        const Node* entry() const { return done() ? nullptr : top(); }
        void skip() { m_stack.pop_back(); }
        void open() {
            const Node* n = top();
            skip();
            push(n->right.get(), true);
            push(n, false);
            push(n->left.get(), true);
        }

    private:
        struct Frame {
            const Node* node;
            bool isSubtree;  ///< True for the node's entire subtree, false for only its own entry.
        };
        const Node* top() const { return m_stack.back().node; }
        void push(const Node* n, bool isSubtree) {
            if (n) m_stack.push_back({n, isSubtree});
        }
        std::vector<Frame> m_stack;
    };

    /// Returns a negative value if a < b, 0 if they are equal, and a positive value otherwise.
    template <class A, class B>
    static int orderOf(const A& a, const B& b) {
        if constexpr (requires { Less::order(a, b); }) {
            return Less::order(a, b);
        } else {
            return Less{}(a, b) ? -1 : Less{}(b, a) ? 1 : 0;
        }
    }
    static int height(const Ptr& p) { return p ? static_cast<int>(p->height) : 0; }
    static Node& detach(Ptr& p) {
        if (!p.isUnique()) p = p.clone();
        return *p;
    }
    static void updateHeight(Node& n) {
        n.height = static_cast<std::uint32_t>(1 + std::max(height(n.left), height(n.right))) & 0x3f;
    }

    static void rotateRight(Ptr& p) {
        detach(p);
        detach(p->left);
        Ptr l = std::move(p->left);
        p->left = std::move(l->right);
        updateHeight(*p);
        l->right = std::move(p);
        updateHeight(*l);
        p = std::move(l);
    }
    static void rotateLeft(Ptr& p) {
        detach(p);
        detach(p->right);
        Ptr r = std::move(p->right);
        p->right = std::move(r->left);
        updateHeight(*p);
        r->left = std::move(p);
        updateHeight(*r);
        p = std::move(r);
    }
    /// Restores the AVL balance of the subtree rooted at `p`. Requires: no other map shares the node `p`.
    static void balance(Ptr& p) {
        const int balanceFactor = height(p->left) - height(p->right);
        if (balanceFactor > 1) {
            detach(p->left);
            if (height(p->left->left) < height(p->left->right)) rotateLeft(p->left);
            rotateRight(p);
        } else if (balanceFactor < -1) {
            detach(p->right);
            if (height(p->right->right) < height(p->right->left)) rotateRight(p->right);
            rotateLeft(p);
        } else {
            updateHeight(*p);
        }
    }

    static V& insert(Ptr& p, Key key, V& value) {
        if (!p) {
            p = Ptr::make(key, std::move(value));
            return p->value;
        }
        Node& n = detach(p);
        V& inserted = insert(Less{}(key, n.key()) ? n.left : n.right, key, value);
        balance(p);
        return inserted;
    }

    template <class Q>
    static void eraseFrom(Ptr& p, const Q& key) {
        Node& n = detach(p);
        if (const int order = orderOf(key, n.key()); order != 0) {
            eraseFrom(order < 0 ? n.left : n.right, key);
        } else if (!n.left || !n.right) {
            Ptr child = std::move(n.left ? n.left : n.right);
            p = std::move(child);
            return;
        } else {
            Ptr next = takeFirst(n.right);
            next->left = std::move(n.left);
            next->right = std::move(n.right);
            p = std::move(next);
        }
        balance(p);
    }
    /// Removes and returns the node with the smallest key. Requires: p is not null.
    static Ptr takeFirst(Ptr& p) {
        Node& n = detach(p);
        Ptr first;
        if (n.left) {
            first = takeFirst(n.left);
            balance(p);
        } else {
            Ptr rest = std::move(n.right);
            first = std::exchange(p, std::move(rest));
        }
        return first;
    }

    template <class F>
    static void walk(const Node* n, F& f) {
        if (!n) return;
        walk(n->left.get(), f);
        f(n->key(), n->value);
        walk(n->right.get(), f);
    }
    template <class Q, class F>
    static bool walkFrom(const Node* n, const Q& from, F& f) {
        if (!n) return true;
        if (Less{}(n->key(), from)) return walkFrom(n->right.get(), from, f);
        return walkFrom(n->left.get(), from, f) && f(n->key(), n->value) && walkWhile(n->right.get(), f);
    }
    /// Returns false if `f` stopped the traversal.
    template <class F>
    static bool walkWhile(const Node* n, F& f) {
        return !n || (walkWhile(n->left.get(), f) && f(n->key(), n->value) && walkWhile(n->right.get(), f));
    }

    Ptr m_root;
    std::size_t m_size = 0;
};

/// Builds a map from entries added in any order. Entries added in ascending order cost O(1) each.
template <class K, class V, class Less>
class PersistentMap<K, V, Less>::Builder {
public:
    void add(Key key, V value) {
        m_nodes.push_back(Ptr::make(key, std::move(value)));
        const std::size_t n = m_nodes.size();
        m_ascending = m_ascending && (n == 1 || Less{}(m_nodes[n - 2]->key(), m_nodes[n - 1]->key()));
    }
    /// Returns the map. For a duplicate key, keeps the first entry and calls f(key) for each later one.
    template <class F>
    PersistentMap build(F&& f) && {
        if (!m_ascending) removeDuplicates(f);
        PersistentMap out;
        out.m_size = m_nodes.size();
        out.m_root = link(0, m_nodes.size());
        return out;
    }

private:
    template <class F>
    void removeDuplicates(F& f) {
        std::stable_sort(m_nodes.begin(), m_nodes.end(),
                         [](const Ptr& a, const Ptr& b) { return Less{}(a->key(), b->key()); });
        const auto isDuplicate = [&f](const Ptr& a, const Ptr& b) {
            if (Less{}(a->key(), b->key())) return false;
            f(b->key());
            return true;
        };
        m_nodes.erase(std::unique(m_nodes.begin(), m_nodes.end(), isDuplicate), m_nodes.end());
    }
    /// Links the nodes in [begin, end) into a balanced subtree.
    Ptr link(std::size_t begin, std::size_t end) {
        if (begin == end) return {};
        const std::size_t middle = begin + (end - begin) / 2;
        Ptr out = std::move(m_nodes[middle]);
        out->left = link(begin, middle);
        out->right = link(middle + 1, end);
        updateHeight(*out);
        return out;
    }

    std::vector<Ptr> m_nodes;
    bool m_ascending = true;
};

}  // namespace qs
