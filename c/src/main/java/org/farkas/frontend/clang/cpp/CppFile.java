package org.farkas.frontend.clang.cpp;

import org.farkas.source.CppOptions;
import org.jspecify.annotations.NullMarked;

/** What the entries of one file are planned from. It is valid as long as the file's tree is. */
@NullMarked
record CppFile(
    CppDeclarations declarations,
    PlainTypes types,
    CppClasses classes,
    MemberUses uses,
    StubPlan stubs,
    ObserverPlan observers,
    IdleAssignments idle,
    CppOptions options) {}
