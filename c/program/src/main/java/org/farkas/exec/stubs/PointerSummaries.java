package org.farkas.exec.stubs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.farkas.source.CType;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.stubs.StubSummaries;
import org.farkas.source.stubs.StubSummary;
import org.farkas.source.stubs.StubSummary.Allocates;
import org.farkas.source.stubs.StubSummary.DerivedPointer;
import org.farkas.testcase.StubNames;
import org.jspecify.annotations.NullMarked;

/**
 * The summaries of the stubs that function pointers point to. All pointers of one type share a
 * stub, so their names must agree on what it does.
 */
@NullMarked
final class PointerSummaries {
  private final Set<CType> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Map<String, List<StubSummary>> byStub = new HashMap<>();
  private final StubSummaries given;
  private final int pointerBytes;

  private PointerSummaries(StubSummaries given, int pointerBytes) {
    this.given = given;
    this.pointerBytes = pointerBytes;
  }

  static Map<String, StubSummary> of(SourceModel source, StubSummaries given) {
    PointerSummaries pointers = new PointerSummaries(given, source.pointerBytes());
    for (FunctionInfo function : source.functions()) {
      if (function.defined() && !function.fromSystemHeader()) {
        function.parameters().forEach(each -> pointers.add(each.name(), each.declaredType()));
      }
    }
    source.variables().stream()
        .filter(each -> !each.fromSystemHeader())
        .forEach(each -> pointers.add(each.name(), each.type()));
    source.pointees().all().forEach(type -> pointers.add("", type));
    Map<String, StubSummary> result = new HashMap<>();
    pointers.byStub.forEach((stub, summaries) -> result.put(stub, agreed(summaries)));
    return result;
  }

  private void add(String name, CType type) {
    switch (type) {
      case CType.Pointer pointer -> add(name, pointer.pointee());
      case CType.Array array -> add(name, array.element());
      case CType.Function function ->
          StubNames.all(function)
              .forEach(
                  stub ->
                      byStub
                          .computeIfAbsent(stub, _ -> new ArrayList<>())
                          .add(
                              StubAnalysis.combined(
                                  function,
                                  pointerBytes,
                                  List.of(
                                      given.of(name),
                                      DeclarationSummaries.ofPointer(name, function)))));
      case CType.Record record -> {
        if (seen.add(record)) {
          record.fields().forEach(field -> add(field.name(), field.type()));
        }
      }
      case CType.Void _, CType.Int _, CType.Enumeration _, CType.Floating _, CType.Opaque _ -> {}
    }
  }

  /**
   * One name is enough for an allocator, because a new block is a valid result for the other
   * pointers too. To free what a callback gets would be wrong.
   */
  private static StubSummary agreed(List<StubSummary> summaries) {
    List<Allocates> allocators =
        summaries.stream().flatMap(each -> each.all(Allocates.class)).distinct().toList();
    if (allocators.size() == 1) {
      return StubSummary.of(allocators.getFirst());
    }
    return new StubSummary(
        summaries.getFirst().facts().stream()
            .filter(
                fact ->
                    !(fact instanceof DerivedPointer)
                        && summaries.stream().allMatch(each -> each.has(fact)))
            .toList());
  }
}
