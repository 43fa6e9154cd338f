package org.farkas.report.html;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.model.ControlFlow;
import org.farkas.report.Outline;
import org.farkas.report.coverage.FunctionCoverage;
import org.farkas.report.coverage.Site;
import org.farkas.report.coverage.SourceText;
import org.farkas.report.coverage.Status;
import org.jspecify.annotations.NullMarked;

/** A function's control-flow graph, laid out for {@code graph.mustache}. Units are pixels. */
@NullMarked
record GraphPicture(int width, int height, List<Box> boxes, List<Arrow> arrows) {
  /** Larger graphs cannot be read, and take long to lay out. */
  private static final int MAX_BLOCKS = 400;

  private static final int MAX_CHARACTERS = 44;
  private static final int MAX_CAPTION = 24;
  private static final double CHARACTER_WIDTH = 6.7;
  private static final int LINE_HEIGHT = 15;
  private static final int PADDING = 9;

  /**
   * A block.
   *
   * @param site the panel of its decision or switch label; or empty
   * @param last whether the function ends with it; it then has no edge to an exit
   */
  record Box(
      int x,
      int y,
      int width,
      int height,
      int radius,
      Status status,
      String site,
      boolean last,
      List<Text> texts) {
    int bottom() {
      return y + height - 2;
    }
  }

  /** A line of text that starts at a point; {@code whole} is not shortened. */
  record Text(int x, int y, String shown, String whole) {}

  /** An edge; its caption, if it has one, is centred at the point. */
  record Arrow(EdgePath path, Status status, String site, String caption, int x, int y) {}

  static Optional<GraphPicture> of(FunctionCoverage function, SourceText source) {
    int size = function.blocks().size();
    if (size <= ControlFlow.STOP
        || size > MAX_BLOCKS
        || function.edges().stream()
            .anyMatch(
                each ->
                    Math.min(each.from(), each.to()) < 0
                        || Math.max(each.from(), each.to()) >= size)) {
      return Optional.empty();
    }
    List<List<String>> texts = new ArrayList<>();
    function.blocks().forEach(block -> texts.add(lines(block, source)));
    texts.set(ControlFlow.START, List.of("entry"));
    // One exit for all would take a long edge from each return.
    List<FunctionCoverage.Branch> edges = new ArrayList<>();
    Map<Integer, Integer> exits = new HashMap<>();
    for (FunctionCoverage.Branch edge : function.edges()) {
      if (edge.to() != ControlFlow.STOP) {
        edges.add(edge);
      } else if (edge.from() == ControlFlow.START
          || leaving(function.edges(), edge.from()).size() > 1) {
        if (exits.putIfAbsent(edge.from(), texts.size()) == null) {
          texts.add(List.of("exit"));
        }
        int exit = Objects.requireNonNull(exits.get(edge.from()));
        edges.add(
            new FunctionCoverage.Branch(
                edge.from(), exit, edge.text(), edge.status(), edge.site()));
      }
    }
    List<LayeredLayout.Cell> cells = texts.stream().map(GraphPicture::cell).toList();
    List<LayeredLayout.Route> routes =
        LayeredLayout.arrange(cells, edges.stream().map(GraphPicture::link).toList());
    List<Box> boxes =
        IntStream.range(0, cells.size())
            .filter(block -> block != ControlFlow.STOP)
            .mapToObj(block -> box(function, edges, block, cells.get(block), texts.get(block)))
            .toList();
    List<LayeredLayout.Cell> all =
        Stream.concat(cells.stream(), routes.stream().flatMap(each -> each.points().stream()))
            .toList();
    Map<Integer, Integer> bottoms = new HashMap<>();
    all.forEach(cell -> bottoms.merge(cell.top, cell.top + cell.height, Math::max));
    return Optional.of(
        new GraphPicture(
            all.stream().mapToInt(cell -> (int) cell.x + cell.width / 2).max().orElse(0) + 14,
            Collections.max(bottoms.values()) + PADDING,
            boxes,
            IntStream.range(0, edges.size())
                .mapToObj(i -> arrow(edges.get(i), routes.get(i), bottoms))
                .toList()));
  }

  /** The page scrolls instead of shrinking the picture further. */
  int minWidth() {
    return width * 4 / 5;
  }

  private static List<String> lines(Outline.Block block, SourceText source) {
    List<String> lines = new ArrayList<>();
    for (ControlFlow.Node each : block.statements()) {
      String text = each.text().isEmpty() ? source.line(each.line()).strip() : each.text();
      lines.add(each.line() == 0 ? text : (each.line() + ": " + text).strip());
    }
    if (block.omitted() > 0 && !lines.isEmpty()) {
      lines.add(lines.size() - 1, "… " + block.omitted() + " more");
    }
    return lines.isEmpty() ? List.of("·") : lines;
  }

  private static List<FunctionCoverage.Branch> leaving(
      List<FunctionCoverage.Branch> edges, int block) {
    return edges.stream().filter(each -> each.from() == block).toList();
  }

  private static String shortened(String text, int most) {
    return text.length() <= most ? text : text.substring(0, most - 1) + "…";
  }

  private static int width(String text) {
    return (int) Math.ceil(text.length() * CHARACTER_WIDTH);
  }

  private static LayeredLayout.Cell cell(List<String> lines) {
    int widest =
        lines.stream().mapToInt(each -> width(shortened(each, MAX_CHARACTERS))).max().orElse(0);
    return new LayeredLayout.Cell(
        Math.max(widest + 2 * PADDING, 36), lines.size() * LINE_HEIGHT + PADDING);
  }

  private static String caption(FunctionCoverage.Branch edge) {
    String symbol = edge.status() == Status.NOT_REQUIRED ? "" : edge.status().symbol() + " ";
    return symbol + shortened(edge.text(), MAX_CAPTION);
  }

  private static Link link(FunctionCoverage.Branch edge) {
    String caption = caption(edge);
    return new Link(edge.from(), edge.to(), width(caption), caption.isEmpty() ? 0 : 12);
  }

  private static Arrow arrow(
      FunctionCoverage.Branch edge, LayeredLayout.Route route, Map<Integer, Integer> bottoms) {
    return new Arrow(
        EdgePath.of(route, bottoms),
        edge.status(),
        edge.site(),
        caption(edge),
        (int) route.caption().x,
        route.caption().top + 10);
  }

  private static Box box(
      FunctionCoverage function,
      List<FunctionCoverage.Branch> edges,
      int block,
      LayeredLayout.Cell cell,
      List<String> lines) {
    List<FunctionCoverage.Branch> leaving = leaving(edges, block);
    List<String> sites =
        leaving.stream()
            .map(FunctionCoverage.Branch::site)
            .filter(each -> !each.isEmpty())
            .toList();
    Optional<Site> worst =
        function.sites().stream()
            .filter(each -> sites.contains(each.id()))
            .min(Comparator.comparing(Site::status));
    boolean terminal = block == ControlFlow.START || block >= function.blocks().size();
    int left = (int) cell.x - cell.width / 2;
    return new Box(
        left,
        cell.top,
        cell.width,
        cell.height,
        terminal || leaving.size() > 1 ? 12 : 2,
        worst.map(Site::status).orElseGet(() -> entered(edges, block)),
        worst.map(Site::id).orElse(""),
        leaving.isEmpty() && !terminal,
        IntStream.range(0, lines.size())
            .mapToObj(
                i ->
                    new Text(
                        left + PADDING,
                        cell.top + (i + 1) * LINE_HEIGHT + 1,
                        shortened(lines.get(i), MAX_CHARACTERS),
                        lines.get(i)))
            .toList());
  }

  /** A block without a decision has a verdict only where the branches into it give one. */
  private static Status entered(List<FunctionCoverage.Branch> edges, int block) {
    List<Status> entering =
        edges.stream()
            .filter(each -> each.to() == block)
            .map(FunctionCoverage.Branch::status)
            .toList();
    if (entering.contains(Status.COVERED)) {
      return Status.COVERED;
    }
    return entering.contains(Status.NOT_REQUIRED)
        ? Status.NOT_REQUIRED
        : Status.worst(entering.stream());
  }
}
