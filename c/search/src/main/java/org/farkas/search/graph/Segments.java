package org.farkas.search.graph;

import java.util.List;
import org.farkas.cfg.regions.CallTree;
import org.farkas.cfg.regions.MemoryRegions;
import org.farkas.exec.library.ForeignCode;
import org.farkas.ir.Module;
import org.farkas.source.SourceModel;

/**
 * The steps out of a place in the code: what the instructions up to the block's end, or up to a
 * call of a function with a body, do to registers and memory. What is not represented exactly is
 * unknown, or leaves the code.
 *
 * @param comparesAddresses whether the unit can tell more of pointers than whether they are NULL
 */
record Segments(
    Vocabulary words,
    Module module,
    SourceModel source,
    CallTree calls,
    MemoryRegions regions,
    Aliasing aliasing,
    Labels labels,
    boolean comparesAddresses,
    ForeignCode foreign) {

  /** The steps from a place in the code. */
  List<Step> from(Place.Code place) {
    SegmentState state = new SegmentState(place, words, source);
    SegmentMemory memory = new SegmentMemory(state, this);
    return new Segment(state, memory, new SegmentCalls(state, memory, this, words), words).steps();
  }
}
