package org.farkas.jvm.suite;

import org.farkas.jvm.sequence.Catalog;
import org.jspecify.annotations.NullMarked;

/** What the writers of one test class share. */
@NullMarked
record SourceContext(
    Catalog catalog, TypeNames types, ParameterNames parameters, LiteralSource literals) {}
