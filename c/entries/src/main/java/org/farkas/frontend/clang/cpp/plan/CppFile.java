package org.farkas.frontend.clang.cpp.plan;

import org.farkas.frontend.clang.cpp.declared.CppClasses;
import org.farkas.frontend.clang.cpp.declared.CppDeclarations;
import org.farkas.frontend.clang.cpp.declared.MemberUses;
import org.farkas.frontend.clang.cpp.declared.PlainTypes;
import org.farkas.frontend.clang.cpp.stubs.StubPlan;
import org.farkas.source.cpp.CppOptions;
import org.jspecify.annotations.NullMarked;

/** What the entries of one file are planned from. It is valid as long as the file's tree is. */
@NullMarked
public record CppFile(
    CppDeclarations declarations,
    PlainTypes types,
    CppClasses classes,
    MemberUses uses,
    StubPlan stubs,
    ObserverPlan observers,
    IdleAssignments idle,
    CppOptions options) {}
