package org.farkas.jvm.source;

import org.farkas.jvm.names.ParameterNames;
import org.farkas.jvm.run.JUnit;
import org.farkas.jvm.sequence.Catalog;
import org.jspecify.annotations.NullMarked;

/** What the writers of one test class share. */
@NullMarked
public record SourceContext(
    Catalog catalog,
    TypeNames types,
    ParameterNames parameters,
    LiteralSource literals,
    JUnit junit,
    boolean lambdas) {}
