package org.farkas.emit.cpp;

import java.util.List;

/** What a test expects of one {@linkplain CppStub#recorded recorded} part of a stub's call. */
record ExpectedArgument(Kind kind, String code) {
  static final ExpectedArgument ANY = new ExpectedArgument(Kind.ANY, "FARKAS_ANY");

  enum Kind {
    ANY,
    NUMBER,
    TEXT,
    ELEMENTS,
    NULL,
    ADDRESS
  }

  boolean isAny() {
    return kind == Kind.ANY;
  }

  static List<String> codes(List<ExpectedArgument> arguments) {
    return arguments.stream().map(ExpectedArgument::code).toList();
  }
}
