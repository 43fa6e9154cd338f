/* The red-black trees of std::map and std::set (Cormen et al., Introduction to Algorithms, ch. 13).
   They must get the same shapes as libstdc++'s, because the shape decides which keys a comparison
   of the user's sees. The header node is red; its parent is the root, its children are the first
   and the last node. A side is 0 for left and 1 for right. */
#if defined(_STL_TREE_H)
extern "C" {
struct __farkas_node {
  int black;
  __farkas_node *parent;
  __farkas_node *child[2];
};

static bool __farkas_tree_is_red(__farkas_node *node) { return node && !node->black; }

static int __farkas_tree_side(__farkas_node *node) { return node->parent->child[1] == node; }

static __farkas_node *__farkas_tree_outermost(__farkas_node *node, int side) {
  while (node->child[side]) {
    node = node->child[side];
  }
  return node;
}

static bool __farkas_tree_is_header(__farkas_node *node) {
  return !node->black && (!node->parent || node->parent->parent == node);
}

static __farkas_node *__farkas_tree_neighbour(__farkas_node *node, int side) {
  if (__farkas_tree_is_header(node)) {
    return node->child[1];
  }
  if (node->child[side]) {
    return __farkas_tree_outermost(node->child[side], !side);
  }
  while (!__farkas_tree_is_header(node->parent) && __farkas_tree_side(node) == side) {
    node = node->parent;
  }
  return node->parent;
}

/* Hangs a node, or none, where another one hangs. */
static void __farkas_tree_replace(__farkas_node *old, __farkas_node *node, __farkas_node *header) {
  if (old->parent == header) {
    header->parent = node;
  } else {
    old->parent->child[__farkas_tree_side(old)] = node;
  }
  if (node) {
    node->parent = old->parent;
  }
}

static void __farkas_tree_link(__farkas_node *parent, int side, __farkas_node *node) {
  parent->child[side] = node;
  if (node) {
    node->parent = parent;
  }
}

/* Moves a node down to one side. */
static void __farkas_tree_rotate(__farkas_node *node, int side, __farkas_node *header) {
  __farkas_node *rising = node->child[!side];
  __farkas_tree_link(node, !side, rising->child[side]);
  __farkas_tree_replace(node, rising, header);
  __farkas_tree_link(rising, side, node);
}

__farkas_node *__farkas_cxx_next_node(__farkas_node *node) {
  return __farkas_tree_neighbour(node, 1);
}

__farkas_node *__farkas_cxx_previous_node(__farkas_node *node) {
  return __farkas_tree_neighbour(node, 0);
}

void __farkas_cxx_insert_node(bool left, __farkas_node *node, __farkas_node *parent,
                              __farkas_node *header) {
  node->black = 0;
  node->parent = parent;
  node->child[0] = node->child[1] = nullptr;
  if (parent == header) {
    header->parent = header->child[0] = header->child[1] = node;
  } else if (left) { /* a branch, so that the side is a constant on each path */
    parent->child[0] = node;
    if (header->child[0] == parent) {
      header->child[0] = node;
    }
  } else {
    parent->child[1] = node;
    if (header->child[1] == parent) {
      header->child[1] = node;
    }
  }
  while (node != header->parent && !node->parent->black) {
    parent = node->parent;
    __farkas_node *above = parent->parent;
    int side = __farkas_tree_side(parent);
    above->black = 0;
    if (__farkas_tree_is_red(above->child[!side])) {
      parent->black = above->child[!side]->black = 1;
      node = above;
      continue;
    }
    if (__farkas_tree_side(node) != side) {
      __farkas_tree_rotate(parent, side, header);
    }
    above->child[side]->black = 1;
    __farkas_tree_rotate(above, !side, header);
    break;
  }
  header->parent->black = 1;
}

/* Restores the balance when the paths through one child of a node lack a black node. */
static void __farkas_tree_refill(__farkas_node *node, __farkas_node *parent,
                                 __farkas_node *header) {
  while (parent != header && !__farkas_tree_is_red(node)) {
    int side = parent->child[0] != node;
    if (__farkas_tree_is_red(parent->child[!side])) {
      parent->child[!side]->black = 1;
      parent->black = 0;
      __farkas_tree_rotate(parent, side, header);
    }
    __farkas_node *sibling = parent->child[!side];
    if (!__farkas_tree_is_red(sibling->child[!side])) {
      sibling->black = 0;
      if (!__farkas_tree_is_red(sibling->child[side])) {
        node = parent;
        parent = parent->parent;
        continue;
      }
      __farkas_tree_rotate(sibling, !side, header);
      sibling = sibling->parent;
    }
    sibling->black = parent->black;
    parent->black = sibling->child[!side]->black = 1;
    __farkas_tree_rotate(parent, side, header);
    return;
  }
  if (node) {
    node->black = 1;
  }
}

__farkas_node *__farkas_cxx_erase_node(__farkas_node *node, __farkas_node *header) {
  __farkas_node *leaving =
      node->child[0] && node->child[1] ? __farkas_tree_outermost(node->child[1], 0) : node;
  __farkas_node *orphan = leaving->child[!leaving->child[0]];
  __farkas_node *parent = leaving->parent;
  int black = leaving->black;
  __farkas_tree_replace(leaving, orphan, header);
  if (leaving != node) { /* the successor takes the node's place and colour */
    __farkas_tree_replace(node, leaving, header);
    __farkas_tree_link(leaving, 0, node->child[0]);
    __farkas_tree_link(leaving, 1, node->child[1]);
    leaving->black = node->black;
    if (parent == node) {
      parent = leaving;
    }
  }
  if (black) {
    __farkas_tree_refill(orphan, parent, header);
  }
  for (int side = 0; side < 2; side++) {
    header->child[side] = header->parent ? __farkas_tree_outermost(header->parent, side) : header;
  }
  return node;
}
}
#endif
