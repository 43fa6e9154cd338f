package org.farkas.app.delivery;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.farkas.base.text.Include;
import org.farkas.emit.board.DeviceMemory;
import org.farkas.emit.request.EmissionRequest;
import org.farkas.emit.request.EmissionTest;
import org.farkas.emit.request.EmittedFile;
import org.farkas.emit.request.OtherFile;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.dialect.DeviceCasts;
import org.farkas.frontend.clang.dialect.HostCopies;
import org.farkas.job.output.OutputFile;
import org.farkas.replay.trial.SuiteTrial;
import org.farkas.replay.trial.TrialSource;
import org.jspecify.annotations.NullMarked;

/**
 * The copies through which a suite with device registers runs on a board. They are tried on this
 * machine, where nothing is mapped at the registers' addresses: a test that still reaches one
 * crashes here, and is then skipped on boards.
 */
@NullMarked
final class RedirectedSuite {
  private static final String HAS_FLAGS = "FARKAS_DEVICE_COPIES";

  private final Path source;
  private final EmissionRequest request;
  private final DeviceMemory memory;
  private final Map<Path, String> texts = new HashMap<>();
  private final SuiteSources sources;
  private final ForcedHeaders forced;

  /**
   * What a board needs.
   *
   * @param flags of the suite and the other files
   */
  record Result(List<OutputFile> files, List<String> flags, List<OtherFile> others) {}

  /**
   * Edits the program's files.
   *
   * @param flags the user's, as they read from the suite's folder
   */
  RedirectedSuite(Program program, EmissionRequest request, Path tests, List<String> flags) {
    this.source = program.originalFile().toAbsolutePath().normalize();
    this.request = request;
    this.memory = new DeviceMemory(request.tests());
    HostCopies host = program.copies();
    program.userFiles().forEach(file -> read(file.toAbsolutePath().normalize()));
    host.originals().forEach(this::read);
    texts.putAll(host.copies());
    Set<Path> edited = new HashSet<>(host.copies().keySet());
    DeviceCasts casts = new DeviceCasts(texts.values());
    texts.replaceAll(
        (file, text) -> {
          String redirected = casts.redirected(text);
          if (!redirected.equals(text)) {
            edited.add(file);
          }
          return redirected;
        });
    HostCopies copies = HostCopies.of(texts, edited, host.headerFolder());
    this.sources = new SuiteSources(copies, tests, Path.of(DeviceMemory.folderOf(request.unit())));
    this.forced =
        ForcedHeaders.of(
            flags, name -> copies.nameOf(tests.resolve(name).normalize()).orElse(name));
  }

  private void read(Path file) {
    try {
      texts.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (IOException _) {
      // The trial shows what that costs.
    }
  }

  /**
   * Tries the copies.
   *
   * @param others gives the program's other files
   */
  Result tried(
      EmittedFile suite,
      TrialSource host,
      BiFunction<SuiteSources, ForcedHeaders, List<OtherFile>> others) {
    SuiteSources inScratch = sources.writtenTo(host.scratch());
    SuiteSources.write(inScratch.folder(), files(inScratch, List.of()), host.scratch());
    List<String> flags = new ArrayList<>(flags(inScratch));
    flags.addAll(List.of("-w", "-D" + DeviceMemory.REDIRECT));
    String text =
        suite.content().replace("\"" + sources.folder() + "/", "\"" + inScratch.folder() + "/");
    SuiteTrial.Result result =
        new SuiteTrial(
                new TrialSource(
                    host.toolchain(),
                    request.compilers(),
                    host.folder(),
                    host.sourceFile(),
                    others.apply(inScratch, forced),
                    host.onlyInline(),
                    flags,
                    host.scratch()))
            .of(
                new EmittedFile(suite.kind(), suite.name(), text, List.of()),
                true,
                request.quiet());
    if (result.problem().isPresent() || result.refusal().isPresent()) {
      return withoutCopies(suite);
    }
    // A file without a cast can still change an address, which the copies would not redirect.
    List<Path> watched =
        texts.keySet().stream()
            .filter(file -> sources.copies().headerFolder().filter(file::startsWith).isEmpty())
            .sorted()
            .toList();
    List<OutputFile> files = sources.files(files(sources, result.failedTests().keySet()), watched);
    return new Result(files, flags(sources), others.apply(sources, forced));
  }

  /** The copies do not build, so boards get the source as it is and skip these tests. */
  private Result withoutCopies(EmittedFile suite) {
    List<EmissionTest> written =
        suite.written(request.only(test -> test.finding().isEmpty()).tests());
    String skipped =
        IntStream.range(0, written.size())
            .filter(i -> DeviceMemory.isUsedBy(written.get(i)))
            .mapToObj(i -> i + 1)
            .collect(Collectors.collectingAndThen(Collectors.toList(), DeviceMemory::skipping));
    String text =
        "/* Farkas could not redirect the device registers of this source. */"
            + skipped
            + includes(
                Stream.concat(request.firstHeaders().stream(), Stream.of(request.includePath())),
                sources);
    OutputFile header =
        OutputFile.text("tests/" + sources.folder().resolve(DeviceMemory.SOURCE), text, false);
    return new Result(List.of(header), request.compilerFlags(), request.others());
  }

  private List<String> flags(SuiteSources from) {
    List<String> flags = new ArrayList<>(from.flags(forced.otherFlags()));
    flags.add("-D" + HAS_FLAGS);
    return flags;
  }

  /** The texts of the folder by their names, with one byte per char. */
  private Map<String, String> files(SuiteSources from, Collection<Integer> skipped) {
    Map<String, String> files = new TreeMap<>(from.texts());
    files.replaceAll(
        (name, text) ->
            "#include \"%s%s\"\n%s"
                .formatted(
                    "../".repeat(Path.of(name).getNameCount() - 1), DeviceMemory.HEADER, text));
    files.put(DeviceMemory.HEADER, memory.header(skipped));
    String guard =
        needsFlags()
            ? ("#ifndef %s\n#error \"use 'farkas run' or the Makefile: other flags would find the"
                    + " original headers, and reach real devices\"\n#endif\n")
                .formatted(HAS_FLAGS)
            : "";
    String own = from.copies().nameOf(source).orElse(from.tests().relativize(source).toString());
    String text =
        "/* The source under test with its device registers in memory, written by Farkas. */\n"
            + guard
            + includes(
                Stream.of(List.of(DeviceMemory.HEADER), forced.headers(), List.of(own))
                    .flatMap(List::stream),
                from);
    files.put(
        DeviceMemory.SOURCE,
        new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1));
    return files;
  }

  /** Lines for a file in the folder of the copies, from names as they read beside the suite. */
  private static String includes(Stream<String> names, SuiteSources from) {
    return names
        .map(
            name -> {
              Path file = from.tests().resolve(name).normalize();
              return Files.exists(file)
                  ? from.tests().resolve(from.folder()).relativize(file).toString()
                  : name;
            })
        .map("#include \"%s\"\n"::formatted)
        .collect(Collectors.joining());
  }

  /** Whether the flags for this machine would make a compiler read an original, not its copy. */
  private boolean needsFlags() {
    Set<Path> copied = sources.copies().copies().keySet();
    return !forced.headers().isEmpty()
        || !request.others().isEmpty()
        || !sources.copies().headers().isEmpty()
        || texts.entrySet().stream()
            .anyMatch(
                file ->
                    Include.in(file.getValue()).stream()
                        .anyMatch(include -> searchesFor(copied, file.getKey(), include)));
  }

  private static boolean searchesFor(Set<Path> copied, Path file, Include include) {
    if (!include.isLiteral()) {
      return true;
    }
    String name = include.name();
    boolean near = include.isQuoted() && new File(file.toFile().getParentFile(), name).exists();
    String last = name.substring(name.lastIndexOf('/') + 1);
    return !near && copied.stream().anyMatch(each -> each.toString().endsWith("/" + last));
  }
}
