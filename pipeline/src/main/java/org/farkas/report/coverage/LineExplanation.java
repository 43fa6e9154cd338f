package org.farkas.report.coverage;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The sites and findings of one source line, and the runs on boards. */
@NullMarked
public record LineExplanation(
    FileCoverage file,
    int line,
    List<Site> sites,
    List<Fault> findings,
    List<BoardResult> boards) {}
