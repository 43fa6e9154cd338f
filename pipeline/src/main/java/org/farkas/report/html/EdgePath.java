package org.farkas.report.html;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The SVG path data of an edge.
 *
 * @param line from its upper to its lower end
 * @param head a triangle at its destination
 */
@NullMarked
record EdgePath(String line, String head) {
  private static final int HEAD = 6;

  /**
   * Draws a route.
   *
   * @param bottoms by the top of each layer, its bottom
   */
  static EdgePath of(LayeredLayout.Route route, Map<Integer, Integer> bottoms) {
    LayeredLayout.Cell upper = route.upper();
    int startX = port(upper, route.points().getFirst());
    int startY = upper.top + upper.height;
    if (upper.equals(route.lower())) {
      int y = route.caption().top;
      return new EdgePath(
          "M" + (startX - 8) + " " + startY + "V" + y + "h16V" + (startY + HEAD),
          head(startX + 8, startY, HEAD));
    }
    StringBuilder path = new StringBuilder("M" + startX + " " + (startY + (route.back() ? 3 : 0)));
    int x = startX;
    int y = bottoms.getOrDefault(upper.top, startY);
    for (LayeredLayout.Cell point : route.points()) {
      curve(path, x, y, (int) point.x, point.top);
      x = (int) point.x;
      y = bottoms.getOrDefault(point.top, point.top);
    }
    int endX = port(route.lower(), route.points().getLast());
    int endY = route.lower().top;
    curve(path, x, y, endX, route.back() ? endY : endY - HEAD + 1);
    path.append('V').append(route.back() ? endY : endY - 2);
    return new EdgePath(
        path.toString(), route.back() ? head(startX, startY, HEAD) : head(endX, endY, -HEAD));
  }

  /** Where an edge meets a box: as near to its next point as the box allows. */
  private static int port(LayeredLayout.Cell box, LayeredLayout.Cell point) {
    double reach = box.width / 2.0 - 8;
    double distance = point.x - box.x;
    // Edges from far away are spread over the last few pixels, in their order.
    double beyond = Math.max(0, Math.abs(distance) - reach + 8);
    double offset = Math.abs(distance) - beyond + 8 * beyond / (beyond + 60);
    return (int) Math.rint(box.x + Math.signum(distance) * offset);
  }

  private static void curve(StringBuilder path, int x, int y, int toX, int toY) {
    if (x != toX) {
      int middle = (y + toY) / 2;
      path.append(
          "V" + y + "C" + x + " " + middle + " " + toX + " " + middle + " " + toX + " " + toY);
    }
  }

  private static String head(int x, int y, int length) {
    return "M" + x + " " + y + "l-4 " + length + "h8z";
  }
}
