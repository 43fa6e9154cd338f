package org.farkas.cfg;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.farkas.ir.CodePoint;

/**
 * What it costs to get from a block to the closest of some code points without returning from the
 * block's function: the smallest solution of the equations, by {@link CodeGraph#solve}. Only
 * functions that have a target in them or may call one that has are visited.
 */
final class TargetCosts {
  private final CodeGraph graph;

  /** By function: the {@link #key}s of the targets in it, ascending; null if it has none. */
  private final long[][] targets;

  /** By function and block: the cost from the block's start; null for functions not visited. */
  private final int[][] fromStart;

  /** Whether {@link #fromStart} holds runs instead of costs; see {@link #withoutDistances}. */
  private boolean runs;

  TargetCosts(CodeGraph graph, Set<CodePoint> points) {
    this.graph = graph;
    this.fromStart = new int[graph.functions().size()][];
    this.targets = new long[fromStart.length][];
    Map<Integer, LongStream.Builder> keys = new LinkedHashMap<>();
    for (CodePoint point : points) {
      Integer function = graph.indexOf(point.function());
      if (function != null && point.block() < graph.function(function).blocks.size()) {
        keys.computeIfAbsent(function, _ -> LongStream.builder())
            .add(key(point.block(), point.instruction()));
      }
    }
    keys.forEach((function, all) -> targets[function] = all.build().sorted().toArray());
    graph.solve(keys.keySet(), this::improve);
  }

  private static long key(int block, int instruction) {
    return (long) block << Integer.SIZE | instruction;
  }

  /**
   * Keeps only whether costs are finite, as the blocks at which that changes. Searches keep one of
   * these for each target, so it must not have the size of the function.
   */
  TargetCosts withoutDistances() {
    for (int function = 0; function < fromStart.length; function++) {
      if (fromStart[function] != null) {
        IntStream.Builder changes = IntStream.builder();
        boolean finite = false;
        for (int block = 0; block < fromStart[function].length; block++) {
          if ((fromStart[function][block] < CodeGraph.INFINITE) != finite) {
            finite = !finite;
            changes.add(block);
          }
        }
        fromStart[function] = changes.build().toArray();
      }
    }
    runs = true;
    return this;
  }

  private int fromStart(int function, int block) {
    if (!runs) {
      return fromStart[function][block];
    }
    int found = Arrays.binarySearch(fromStart[function], block);
    int changes = found >= 0 ? found + 1 : -found - 1;
    return changes % 2 == 1 ? 0 : CodeGraph.INFINITE;
  }

  /** The first target in a block from an instruction on, or the largest number. */
  private int firstAhead(int function, int block, int instruction) {
    long[] keys = targets[function];
    if (keys == null) {
      return Integer.MAX_VALUE;
    }
    int found = Arrays.binarySearch(keys, key(block, instruction));
    int next = found >= 0 ? found : -found - 1;
    return next < keys.length && keys[next] >> Integer.SIZE == block
        ? (int) keys[next]
        : Integer.MAX_VALUE;
  }

  /** Brings a function up to date; tells whether a call of it has come closer to a target. */
  private boolean improve(int index) {
    CodeGraph.Node function = graph.function(index);
    if (fromStart[index] == null) {
      fromStart[index] = new int[function.blocks.size()];
      Arrays.fill(fromStart[index], CodeGraph.INFINITE);
    }
    int[] costs = fromStart[index];
    int before = costs[FunctionGraph.ENTRY];
    function.solve(
        block -> {
          int old = costs[block];
          costs[block] = Math.min(old, from(index, block, 0));
          return costs[block] < old;
        });
    return costs[FunctionGraph.ENTRY] < before;
  }

  /** The cost from a code point to a target in its function or in what that calls. */
  int from(CodePoint point) {
    Integer function = graph.indexOf(point.function());
    return function == null || fromStart[function] == null
        ? CodeGraph.INFINITE
        : from(function, point.block(), point.instruction());
  }

  private int from(int function, int block, int instruction) {
    CodeGraph.BlockNode node = graph.function(function).blocks.get(block);
    int first = firstAhead(function, block, instruction);
    int best = CodeGraph.INFINITE;
    int spent = 0;
    for (CodeGraph.CallSite site : node.calls) {
      if (site.instruction() < instruction) {
        continue;
      }
      if (site.instruction() >= first) {
        break;
      }
      best = Math.min(best, CodeGraph.add(spent, into(site)));
      spent = CodeGraph.add(spent, graph.through(site));
    }
    if (first != Integer.MAX_VALUE) {
      return Math.min(best, spent);
    }
    for (int successor : node.successors) {
      int onward = CodeGraph.add(1, fromStart(function, successor));
      best = Math.min(best, CodeGraph.add(spent, onward));
    }
    return best;
  }

  private int into(CodeGraph.CallSite site) {
    int best = CodeGraph.INFINITE;
    for (int callee : site.callees()) {
      if (fromStart[callee] != null) {
        best = Math.min(best, CodeGraph.add(1, fromStart(callee, FunctionGraph.ENTRY)));
      }
    }
    return best;
  }
}
