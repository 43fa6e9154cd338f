package org.farkas.report.html;

import org.jspecify.annotations.NullMarked;

/** An edge between two boxes of a graph, and the size of its caption. */
@NullMarked
record Link(int from, int to, int captionWidth, int captionHeight) {}
