package org.farkas.frontend.clang.probes;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.base.SourceSpan;
import org.farkas.frontend.clang.flow.EventGraph;
import org.jspecify.annotations.NullMarked;

/**
 * What the data-flow analysis needs of one function.
 *
 * @param variables those that have definitions and uses; a structure stands for its other fields
 * @param branches by their keys
 * @param comparable the sizes of the scalar variables whose address a definition can take
 */
@NullMarked
record FunctionEvents(
    String name,
    String spelling,
    SourceSpan where,
    Stretch body,
    EventGraph<Event> graph,
    List<Event> events,
    List<Variable> variables,
    Map<Integer, Branch> branches,
    Map<Variable, Integer> comparable,
    Map<String, SourceSpan> parameters) {

  Stream<Variable> written() {
    return events.stream()
        .flatMap(
            event ->
                event instanceof Event.Access access && access.writes()
                    ? Stream.of(access.variable())
                    : Stream.empty());
  }
}
