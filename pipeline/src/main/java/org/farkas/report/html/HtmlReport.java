package org.farkas.report.html;

import com.samskivert.mustache.DefaultCollector;
import com.samskivert.mustache.Mustache;
import com.samskivert.mustache.Template;
import java.io.StringReader;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.farkas.base.ContentHash;
import org.farkas.base.Resources;
import org.farkas.report.coverage.Coverage;
import org.farkas.report.coverage.FileCoverage;
import org.farkas.report.coverage.Printable;
import org.jspecify.annotations.NullMarked;

/** Renders static pages. All text goes through the templates, which escape it. */
@NullMarked
public final class HtmlReport {
  public static final String INDEX = "index.html";

  /** The folder of the source pages. */
  public static final String SOURCES = "source";

  private static final int MAX_NAME = 60;

  private HtmlReport() {}

  /** Passes the path and the text of each file to a consumer. */
  public static void render(Coverage coverage, BiConsumer<String, String> files) {
    for (String name : List.of("report.css", "report.js")) {
      files.accept(name, resource(name));
    }
    Template source = template("source");
    for (FileCoverage file : coverage.files()) {
      files.accept(page(file), source.execute(SourcePage.of(coverage, file)));
    }
    files.accept(INDEX, template("index").execute(ProjectPage.of(coverage)));
  }

  static Template template(String name) {
    return Mustache.compiler()
        .emptyStringIsFalse(true)
        .zeroIsFalse(true)
        .withFormatter(value -> Printable.of(String.valueOf(value)))
        .withCollector(new SectionCollector())
        .withLoader(part -> new StringReader(resource(part + ".mustache")))
        .compile(resource(name + ".mustache"));
  }

  /** The path of a file's page. It needs no quoting, whatever the file's name. */
  static String page(FileCoverage file) {
    String name = file.name().substring(file.name().lastIndexOf('/') + 1);
    String plain = name.replaceAll("[^\\w.-]|^\\.", "_");
    return "%s/%s.%s.html"
        .formatted(
            SOURCES,
            plain.substring(0, Math.min(MAX_NAME, plain.length())),
            new ContentHash().add(file.name()).toString().substring(0, 10));
  }

  static String resource(String name) {
    return Resources.text(HtmlReport.class, name);
  }

  /**
   * Lets a section stand for an {@link Optional}. A record is a list of one; otherwise the engine
   * would call its {@code toString} to see whether it is empty.
   */
  private static final class SectionCollector extends DefaultCollector {
    @Override
    public Iterator<?> toIterator(Object value) {
      return switch (value) {
        case Optional<?> optional -> optional.stream().iterator();
        case Record one -> List.of(one).iterator();
        default -> super.toIterator(value);
      };
    }
  }
}
