package org.farkas.benchmarks.field.existing;

import org.jspecify.annotations.NullMarked;

/**
 * Why Farkas and llvm-cov differ at a place; docs/internals/benchmarks.md gives the evidence for
 * each.
 */
@NullMarked
enum Cause {
  LABEL_NOT_TAKEN("label not taken"),
  SYSTEM_MACRO("system macro"),
  RANGE_FOR("range-based `for`"),
  NOT_IN_TESTS("not in the test programs"),
  ONLY_IN_TESTS("only in the test programs"),
  FOLDED("folded"),
  NESTED("nested"),
  SEVERAL_INSTANCES("several instances"),
  ONLY_FARKAS_HAS("unexplained: only Farkas has the outcome"),
  ONLY_LLVM_HAS("unexplained: only llvm-cov has the outcome"),
  ONLY_FARKAS_COVERS("unexplained: only Farkas covers the outcome"),
  ONLY_LLVM_COVERS("unexplained: only llvm-cov covers the outcome");

  final String title;

  Cause(String title) {
    this.title = title;
  }

  boolean explains() {
    return !title.startsWith("unexplained");
  }
}
