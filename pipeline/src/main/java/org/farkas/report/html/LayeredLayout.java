package org.farkas.report.html;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Draws a directed graph in layers, after Sugiyama, Tagawa and Toda. Boxes are on the even layers.
 * An edge has a point on each layer that it crosses, and the first point has room for its caption.
 */
@NullMarked
final class LayeredLayout {
  private static final int GAP = 14;
  private static final int LAYER_GAP = 14;
  private static final int ORDER_SWEEPS = 3;
  private static final int POSITION_SWEEPS = 24;

  /** How much harder two points of one edge pull at each other, which keeps long edges straight. */
  private static final int STRAIGHTNESS = 6;

  private final List<Cell> boxes = new ArrayList<>();
  private final List<List<Cell>> layers = new ArrayList<>();

  /** A box or a point of an edge. After {@link #arrange}, {@code x} is its centre. */
  static final class Cell {
    final int width;
    final int height;
    double x;
    int top;
    private int layer;
    private final List<Cell> above = new ArrayList<>();
    private final List<Cell> below = new ArrayList<>();
    private boolean point;

    Cell(int width, int height) {
      this.width = width;
      this.height = height;
    }
  }

  /**
   * The points of an edge from top to bottom, without its boxes. An edge from a box to itself has
   * one point below the box.
   *
   * @param back whether the edge closes a cycle, and so goes upwards
   */
  record Route(Cell upper, List<Cell> points, Cell lower, boolean back) {
    /** The point next to the edge's source. */
    Cell caption() {
      return back ? points.getLast() : points.getFirst();
    }
  }

  private LayeredLayout(List<Cell> boxes) {
    this.boxes.addAll(boxes);
  }

  /** Positions the boxes that box 0 reaches, and returns a route for each link. */
  static List<Route> arrange(List<Cell> boxes, List<Link> links) {
    LayeredLayout layout = new LayeredLayout(boxes);
    Ranking ranking = new Ranking(boxes.size(), links);
    for (int box : ranking.reached()) {
      boxes.get(box).layer = 2 * ranking.rank(box);
      layout.put(boxes.get(box));
    }
    List<Route> routes =
        links.stream().map(link -> layout.route(link, ranking.isBack(link))).toList();
    layout.order();
    layout.position(routes);
    return routes;
  }

  private void put(Cell cell) {
    while (layers.size() <= cell.layer) {
      layers.add(new ArrayList<>());
    }
    layers.get(cell.layer).add(cell);
  }

  private Route route(Link link, boolean back) {
    Cell upper = boxes.get(back ? link.to() : link.from());
    Cell lower = boxes.get(back ? link.from() : link.to());
    int first = upper.layer + 1;
    int last = Math.max(first, lower.layer - 1);
    List<Cell> points = new ArrayList<>();
    Cell previous = upper;
    for (int layer = first; layer <= last; layer++) {
      Cell point =
          layer == (back ? last : first)
              ? new Cell(link.captionWidth(), link.captionHeight())
              : new Cell(0, 0);
      point.layer = layer;
      point.point = true;
      put(point);
      points.add(point);
      connect(previous, point);
      previous = point;
    }
    if (link.from() != link.to()) {
      connect(previous, lower);
    }
    return new Route(upper, points, lower, back);
  }

  private static void connect(Cell upper, Cell lower) {
    upper.below.add(lower);
    lower.above.add(upper);
  }

  /** Sorts each layer by the mean position of its neighbours, to reduce crossings. */
  private void order() {
    for (int sweep = 0; sweep < ORDER_SWEEPS; sweep++) {
      boolean down = sweep % 2 == 0;
      for (List<Cell> layer : down ? layers : layers.reversed()) {
        List<Cell> anchored =
            layer.stream().filter(cell -> !(down ? cell.above : cell.below).isEmpty()).toList();
        Iterator<Cell> sorted =
            anchored.stream()
                .sorted(
                    Comparator.comparingDouble(cell -> pull(cell, down ? cell.above : cell.below)))
                .iterator();
        layer.replaceAll(cell -> (down ? cell.above : cell.below).isEmpty() ? cell : sorted.next());
        IntStream.range(0, layer.size()).forEach(i -> layer.get(i).x = i);
      }
    }
  }

  private static double pull(Cell cell, List<Cell> neighbours) {
    double sum = 0;
    for (Cell each : neighbours) {
      sum += each.x * weight(cell, each);
    }
    return neighbours.isEmpty() ? cell.x : sum / weight(cell, neighbours);
  }

  private static int weight(Cell one, Cell other) {
    return one.point && other.point ? STRAIGHTNESS : 1;
  }

  private static int weight(Cell cell, List<Cell> neighbours) {
    return Math.max(1, neighbours.stream().mapToInt(each -> weight(cell, each)).sum());
  }

  private void position(List<Route> routes) {
    for (int sweep = 0; sweep < POSITION_SWEEPS; sweep++) {
      boolean first = sweep == 0;
      (sweep % 2 == 0 ? layers : layers.reversed()).forEach(layer -> spread(layer, first));
    }
    routes.forEach(route -> straighten(route.points()));
    double left =
        layers.stream()
            .flatMap(List::stream)
            .mapToDouble(cell -> cell.x - cell.width / 2.0)
            .min()
            .orElse(0);
    int top = GAP / 2;
    for (List<Cell> layer : layers) {
      for (Cell cell : layer) {
        cell.x = Math.rint(cell.x - left + GAP);
        cell.top = top;
      }
      top += layer.stream().mapToInt(cell -> cell.height).max().orElse(0) + LAYER_GAP;
    }
  }

  /** Gives as many consecutive points of an edge the same position as their neighbours allow. */
  private void straighten(List<Cell> points) {
    for (int start = 0, end = 0; start < points.size(); start = end) {
      double least = Double.NEGATIVE_INFINITY;
      double most = Double.POSITIVE_INFINITY;
      for (; end < points.size(); end++) {
        double low = Math.max(least, limit(points.get(end), -1));
        double high = Math.min(most, limit(points.get(end), 1));
        if (low > high && end > start) {
          break;
        }
        least = low;
        most = high;
      }
      double x = Math.max(least, Math.min(most, points.get((start + end) / 2).x));
      points.subList(start, end).forEach(point -> point.x = x);
    }
  }

  /** How far a cell can move to the left (-1) or to the right (1). */
  private double limit(Cell cell, int side) {
    List<Cell> layer = layers.get(cell.layer);
    int next = layer.indexOf(cell) + side;
    return next < 0 || next == layer.size()
        ? side * Double.POSITIVE_INFINITY
        : layer.get(next).x - side * ((layer.get(next).width + cell.width) / 2.0 + GAP - 2);
  }

  /** Adjacent cells that move together; {@code sum / weight} is their best shift. */
  private record Pool(int cells, double sum, double weight) {
    double shift() {
      return sum / weight;
    }
  }

  /** Moves cells as near to their neighbours as their widths allow: isotonic regression. */
  private static void spread(List<Cell> layer, boolean onlyFromAbove) {
    List<Pool> pools = new ArrayList<>();
    double[] packed = new double[layer.size()];
    for (int i = 0; i < layer.size(); i++) {
      Cell cell = layer.get(i);
      packed[i] = i == 0 ? 0 : packed[i - 1] + (layer.get(i - 1).width + cell.width) / 2.0 + GAP;
      List<Cell> neighbours = new ArrayList<>(cell.above);
      neighbours.addAll(onlyFromAbove ? List.of() : cell.below);
      int weight = weight(cell, neighbours);
      Pool pool = new Pool(1, (pull(cell, neighbours) - packed[i]) * weight, weight);
      while (!pools.isEmpty() && pools.getLast().shift() > pool.shift()) {
        Pool left = pools.removeLast();
        pool = new Pool(left.cells + pool.cells, left.sum + pool.sum, left.weight + pool.weight);
      }
      pools.add(pool);
    }
    int next = 0;
    for (Pool pool : pools) {
      for (int end = next + pool.cells; next < end; next++) {
        layer.get(next).x = packed[next] + pool.shift();
      }
    }
  }
}
