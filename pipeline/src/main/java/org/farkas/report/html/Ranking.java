package org.farkas.report.html;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.farkas.base.Reachable;
import org.jspecify.annotations.NullMarked;

/** Gives each box a row, so that edges go down and what follows a loop stands below its body. */
@NullMarked
final class Ranking {
  private final List<Link> links;
  private final List<Integer> postorder = new ArrayList<>();

  /** By box, those that must stand above it. These constraints have no cycle. */
  private final List<List<Integer>> above = new ArrayList<>();

  private final int[] ranks;

  /** Ranks the boxes that box 0 reaches. */
  Ranking(int boxes, List<Link> links) {
    this.links = links;
    this.ranks = new int[boxes];
    Arrays.fill(ranks, -1);
    IntStream.range(0, boxes).forEach(_ -> above.add(new ArrayList<>()));
    visit(0, new BitSet());
    List<Link> forward = links.stream().filter(link -> !isBack(link)).toList();
    forward.forEach(link -> above.get(link.to()).add(link.from()));
    for (Link loop : links.stream().filter(this::isBack).toList()) {
      for (Link link : forward) {
        if (link.from() == loop.to()
            && !Reachable.from(loop.from(), above::get).contains(link.to())) {
          above.get(link.to()).add(loop.from());
        }
      }
    }
  }

  private void visit(int box, BitSet seen) {
    seen.set(box);
    for (Link link : links.reversed()) {
      if (link.from() == box && !seen.get(link.to())) {
        visit(link.to(), seen);
      }
    }
    postorder.add(box);
  }

  /** The ranked boxes, in the order in which they should stand side by side. */
  List<Integer> reached() {
    return postorder.reversed();
  }

  /** Whether a link closes a cycle. */
  boolean isBack(Link link) {
    return postorder.indexOf(link.to()) >= postorder.indexOf(link.from());
  }

  /** The row of a box, from 0. */
  int rank(int box) {
    if (ranks[box] < 0) {
      int rank = 0;
      for (int each : above.get(box)) {
        rank = Math.max(rank, rank(each) + 1);
      }
      ranks[box] = rank;
    }
    return ranks[box];
  }
}
