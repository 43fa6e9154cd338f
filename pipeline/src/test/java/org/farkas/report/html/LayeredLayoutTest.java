package org.farkas.report.html;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LayeredLayoutTest {
  /** Random graphs have self-loops, parallel edges and loops with several entries. */
  @Test
  void noBoxOrCaptionOverlapsAnotherAndEveryEdgeConnectsItsBoxes() {
    Random random = new Random(1);
    for (int graph = 0; graph < 200; graph++) {
      int size = 2 + random.nextInt(25);
      List<LayeredLayout.Cell> boxes = new ArrayList<>();
      List<Link> links = new ArrayList<>();
      for (int box = 0; box < size; box++) {
        boxes.add(new LayeredLayout.Cell(36 + random.nextInt(200), 24));
        if (box > 0) {
          links.add(new Link(random.nextInt(box), box, 40, 12));
          links.add(new Link(box, 1 + random.nextInt(size - 1), 0, 0));
        }
      }
      List<LayeredLayout.Route> routes = LayeredLayout.arrange(boxes, links);

      List<LayeredLayout.Cell> cells = new ArrayList<>(boxes);
      for (int i = 0; i < links.size(); i++) {
        LayeredLayout.Route route = routes.get(i);
        cells.addAll(route.points());
        assertThat(route.back() ? route.lower() : route.upper())
            .isSameAs(boxes.get(links.get(i).from()));
        assertThat(route.back() ? route.upper() : route.lower())
            .isSameAs(boxes.get(links.get(i).to()));
        assertThat(route.lower().top > route.upper().top)
            .isEqualTo(links.get(i).from() != links.get(i).to());
      }
      cells.sort(
          Comparator.<LayeredLayout.Cell>comparingInt(cell -> cell.top)
              .thenComparingDouble(cell -> cell.x));
      for (int i = 1; i < cells.size(); i++) {
        LayeredLayout.Cell one = cells.get(i - 1);
        LayeredLayout.Cell next = cells.get(i);
        assertThat(
                one.top == next.top
                    ? next.x - one.x > (one.width + next.width) / 2.0
                    : next.top > one.top + one.height)
            .as("graph %d", graph)
            .isTrue();
      }
    }
  }
}
