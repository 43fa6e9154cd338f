package org.farkas.frontend.clang.probes;

import static org.bytedeco.llvm.global.clang.CXType_Void;

import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Expressions;
import org.jspecify.annotations.NullMarked;

/** The byte offsets of a node in the preprocessed text; it outlives the syntax tree. */
@NullMarked
record Stretch(int start, int end, Value value) {
  /** What text around the node must yield. An integer may be a bit-field, and is promoted. */
  enum Value {
    NONE,
    INTEGER,
    OTHER
  }

  static Stretch of(AstNode node) {
    Value value =
        node.canonicalTypeKind() == CXType_Void
            ? Value.NONE
            : Expressions.integer(node) ? Value.INTEGER : Value.OTHER;
    return new Stretch(node.start(), node.end(), value);
  }
}
