package org.farkas.library.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.Background;
import org.farkas.base.FrontEndPass;
import org.farkas.base.ToolRun;
import org.farkas.replay.build.NativeBuild;
import org.farkas.replay.trial.SuiteBuild;
import org.farkas.replay.trial.SuiteCompiler;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the sources of a library as the build of its suite does. It leaves one processor to the
 * caller until that needs the objects.
 */
@NullMarked
public final class PlainObjects implements AutoCloseable {
  /** Shows uninitialised locals that the search has missed. Old compilers lack it. */
  private static final String PATTERN = "-ftrivial-auto-var-init=pattern";

  private final SuiteCompiler compiler;
  private final Queue<Source> waiting;
  private final Map<SuiteBuild.Part, String> objects = new ConcurrentHashMap<>();
  private final List<Background<Boolean>> workers;
  private final List<SuiteBuild.Part> sharing;
  private @Nullable Map<SuiteBuild.Part, PrecompiledHeader> headers;

  /**
   * One file.
   *
   * @param identity what its object depends on, beside the command and the files that it reads;
   *     empty if later runs are not to reuse it
   * @param sharesHeaders whether the standard headers may be precompiled for it
   */
  public record Source(SuiteBuild.Part part, List<String> identity, boolean sharesHeaders) {
    public Source(SuiteBuild.Part part, List<String> identity) {
      this(part, identity, false);
    }
  }

  public PlainObjects(SuiteCompiler compiler, List<Source> sources, int processors) {
    this.compiler = compiler;
    this.waiting = new ConcurrentLinkedQueue<>(sources);
    this.sharing = sources.stream().filter(Source::sharesHeaders).map(Source::part).toList();
    this.workers =
        IntStream.range(1, processors)
            .mapToObj(_ -> Background.start("plain objects", this::work))
            .toList();
  }

  /** Waits for the objects of some of the files. */
  public List<String> of(List<SuiteBuild.Part> parts) {
    Map<SuiteBuild.Part, String> all = finished(parts);
    return parts.stream().map(it -> Objects.requireNonNull(all.get(it))).toList();
  }

  /** Starts only some of the files from now on, and waits. Returns all objects that it has made. */
  public Map<SuiteBuild.Part, String> finished(List<SuiteBuild.Part> parts) {
    waiting.removeIf(it -> !parts.contains(it.part));
    work();
    workers.forEach(Background::result);
    return Map.copyOf(objects);
  }

  private boolean work() {
    for (Source next = waiting.poll(); next != null; next = waiting.poll()) {
      try {
        Path object = Files.createTempDirectory(compiler.scratch(), "plain").resolve("plain.o");
        if (!compile(next, PATTERN, sharedFlags(next, object), object).succeeded()) {
          LibraryProgram.require(compile(next, "-w", List.of(), object), "it does not compile");
        }
        objects.put(next.part, object.toString());
      } catch (IOException e) {
        throw NativeBuild.scratchFailure(compiler.scratch(), e);
      }
    }
    return true;
  }

  /** The cache expects the files of this run beside the object. */
  private List<String> sharedFlags(Source source, Path object) throws IOException {
    PrecompiledHeader header = source.sharesHeaders ? headers().get(source.part) : null;
    return header == null ? List.of() : header.linkedInto(object.resolveSibling("")).flags();
  }

  private synchronized Map<SuiteBuild.Part, PrecompiledHeader> headers() throws IOException {
    if (headers == null) {
      headers = CommonHeaders.of(sharing, compiler);
    }
    return headers;
  }

  private ToolRun compile(Source source, String flag, List<String> shared, Path object) {
    List<String> command = compiler.command(source.part, List.of(flag, "-w", "-c"));
    Function<List<String>, ToolRun> run =
        more -> {
          FrontEndPass.LIBRARY_PLAIN.countFor(compiler.folder().resolve(source.part.source()));
          return SuiteCompiler.run(
              Stream.of(command, shared, more, List.of("-o", object.toString()))
                  .flatMap(List::stream)
                  .toList(),
              compiler.folder(),
              compiler.scratch());
        };
    return source.identity.isEmpty()
        ? run.apply(List.of())
        : ObjectCache.ofUser()
            .compile(
                Stream.concat(command.stream(), source.identity.stream()).toList(),
                compiler.folder(),
                object,
                run)
            .run();
  }

  @Override
  public void close() {
    waiting.clear();
    workers.forEach(Background::close);
  }
}
