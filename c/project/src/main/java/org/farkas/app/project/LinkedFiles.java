package org.farkas.app.project;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.SourceRequest;
import org.farkas.app.c.ClangEngine;
import org.farkas.app.campaign.TaskPlace;
import org.farkas.app.project.callees.Callees;
import org.farkas.app.project.callees.CppLinkPlan;
import org.farkas.app.project.callees.LinkPlan;
import org.farkas.app.project.callees.LinkWrappers;
import org.farkas.app.project.callees.ModuleCallees;
import org.farkas.app.project.callees.ProjectCode;
import org.farkas.app.project.callees.SharedCode;
import org.farkas.app.project.callees.StubbedCallees;
import org.farkas.app.project.callees.ValueClasses;
import org.farkas.app.project.library.SharedReadings;
import org.farkas.app.project.module.ModuleOptions;
import org.farkas.app.project.sources.ModuleSource;
import org.farkas.app.project.store.ModuleHeader;
import org.farkas.app.project.store.ProjectLayout;
import org.farkas.app.project.summaries.SourceSummaries;
import org.farkas.base.ContentHash;
import org.farkas.base.Deadline;
import org.farkas.base.DiagnosticException;
import org.farkas.exec.library.MathRanges;
import org.farkas.frontend.clang.JoinedSource;
import org.farkas.frontend.clang.PlainBitcode;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.bitcode.BitcodeSymbols;
import org.farkas.frontend.clang.lowering.Demangler;
import org.farkas.frontend.scan.ModuleSymbols;
import org.farkas.job.Suggestions;
import org.farkas.job.UserInterface;
import org.farkas.replay.build.NativeBuild;
import org.farkas.source.entries.Preparations;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/** Opens the modules of a project together with the code that they call in its other files. */
@NullMarked
final class LinkedFiles implements AutoCloseable {
  final SharedReadings readings = new SharedReadings();

  private final ProjectCode code;
  private final Policy policy;
  private final ValueClasses values;
  private final UserInterface user;

  /**
   * How a project's modules are linked.
   *
   * @param links whether any file may be linked; with stubs, only if one defines a function of
   *     {@code math.h}
   * @param wrappers the folder for them, from the root
   */
  record Policy(Callees callees, boolean links, String wrappers) {}

  /** The same for an executor, with the driver's path of the {@link SharedCode}. */
  record Shared(Policy policy, String fileList) {
    LinkedFiles at(TaskPlace place, String root) {
      return new LinkedFiles(
          SharedCode.read(place.of(fileList), place.of(root)), policy, place.user());
    }
  }

  /**
   * An open module. Its program has the files that it was linked with.
   *
   * @param emitted see {@link SharedReadings#emittedFor}
   */
  record Opened(
      ReadTask program,
      ClangEngine engine,
      StubbedCallees stubbed,
      ModuleCallees callees,
      Optional<Set<String>> emitted)
      implements AutoCloseable {
    @Override
    public void close() {
      try (engine) {
        callees.close();
      }
    }
  }

  private LinkedFiles(ProjectCode code, Policy policy, UserInterface user) {
    this.code = code;
    this.values = new ValueClasses(code);
    this.policy = policy;
    this.user = user;
  }

  static LinkedFiles of(
      ProjectLayout layout, ProjectCode code, Callees callees, UserInterface user) {
    boolean links = callees.links() || MathRanges.functions().stream().anyMatch(code::hasFunction);
    String wrappers = layout.relative(layout.resolve(ProjectLayout.WRAPPERS)).toString();
    return new LinkedFiles(code, new Policy(callees, links, wrappers), user);
  }

  Callees callees() {
    return policy.callees();
  }

  UserInterface user() {
    return user;
  }

  ProjectCode code() {
    return code;
  }

  /** All files that could be linked: a change in any of them may change what is. */
  List<ModuleSource> candidates() {
    return policy.links() ? code.files() : List.of();
  }

  Shared share() {
    return new Shared(policy, SharedCode.write(code).toString());
  }

  /**
   * Links a module and opens it. With {@code auto}, one that cannot be linked gets stubs.
   *
   * @throws DiagnosticException if it does not compile
   */
  Opened open(ReadTask alone, ModuleOptions options) {
    ReadTask program = link(alone, options);
    try {
      return openLinked(program, options);
    } catch (DiagnosticException e) {
      if (!program.link().included().isEmpty()) {
        Opened opened = openLinked(alone, options);
        noteStubs(alone, e.diagnostic().message());
        return opened;
      }
      if (policy.callees() != Callees.AUTO || program.link().files().isEmpty()) {
        throw e;
      }
      Opened opened = openLinked(alone, options);
      user.note(
          "%s: all callees are stubs, because linking failed: %s"
              .formatted(alone.file(), e.diagnostic().message()));
      return opened;
    }
  }

  /** For a caller that cannot open a module twice: without value classes that do not compile. */
  ReadTask checked(ReadTask program, ModuleOptions options) {
    if (program.link().included().isEmpty()) {
      return program;
    }
    SourceRequest request = program.request(code.root(), options);
    try (ScratchFolder scratch = ScratchFolder.create();
        JoinedSource joined =
            JoinedSource.of(request.file(), program.link().included(), scratch.path())) {
      PlainBitcode.of(joined.main(), request.clangFlags(), scratch.path());
      return program;
    } catch (DiagnosticException e) {
      noteStubs(program, e.diagnostic().message());
      return program.with(LinkWrappers.NONE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void noteStubs(ReadTask module, String reason) {
    user.note(
        "%s: value classes stay stubs, because its suite cannot include their files (%s); try --callees auto"
            .formatted(module.file(), reason));
  }

  /** Opens a module whose files are chosen already. */
  Opened openLinked(ReadTask program, ModuleOptions options) {
    LinkWrappers.write(program.link().texts(), code.root());
    SourceRequest request = program.request(code.root(), options);
    ClangEngine engine = ClangEngine.open(request, readings.of(request.file()));
    try {
      StubbedCallees stubbed = new StubbedCallees(code, Path.of(program.file()), engine.program());
      return new Opened(
          program,
          summarised(engine, request, stubbed),
          stubbed,
          new ModuleCallees(
              stubbed.defined(),
              wanted -> openWith(wanted, program, engine.program(), options),
              code.usage),
          readings.emittedFor(request.file()));
    } catch (Deadline.Passed e) {
      engine.close();
      throw e;
    }
  }

  /** Opens a module once more, with some of its callees. No result refers to their wrappers. */
  private ClangEngine openWith(
      List<String> callees, ReadTask module, Program open, ModuleOptions options) {
    ReadTask alone = module.with(LinkWrappers.NONE);
    ModuleSymbols symbols =
        module.link().files().isEmpty() ? ModuleSymbols.of(open) : symbols(alone, options);
    List<String> wanted = callees.stream().filter(symbols.needed()::contains).toList();
    LinkPlan plan = LinkPlan.ofSome(code, ownFiles(alone), symbols, wanted);
    Path folder = code.scratch().resolve(new ContentHash().add(wanted).toString());
    SourceRequest request = with(plan.parts(), alone, folder).request(code.root(), options);
    return summarised(ClangEngine.open(request), request, Path.of(module.file()));
  }

  /** Gives the stubs of a file, which is named from the root, the summaries of its callees. */
  ClangEngine summarised(ClangEngine engine, SourceRequest request, Path file) {
    return summarised(engine, request, new StubbedCallees(code, file, engine.program()));
  }

  private static ClangEngine summarised(
      ClangEngine engine, SourceRequest request, StubbedCallees stubbed) {
    return engine.source().language().has(Language.Trait.LINKED_FILES)
        ? engine.with(SourceSummaries.of(engine.program(), stubbed, request.entries().stubs()))
        : engine;
  }

  /** Chooses a module's files, and writes their wrappers. */
  ReadTask link(ReadTask alone, ModuleOptions options) {
    boolean cpp = Language.of(Path.of(alone.file())) == Language.CPP;
    if (cpp
        && policy.callees() == Callees.VALUES
        && !alone.stubbed().contains(ModuleHeader.VALUE_CLASSES)) {
      return alone.with(
          values.of(alone.source(), ownFiles(alone), reason -> noteStubs(alone, reason)));
    }
    if (!policy.links() || (cpp && !policy.callees().links())) {
      return alone;
    }
    Path folder = code.root().resolve(policy.wrappers()).normalize();
    SourceRequest request = alone.request(code.root(), options);
    if (cpp) {
      CppLinkPlan plan =
          new CppLinkPlan(
              code, ownFiles(alone), cppSymbols(request), policy.callees(), alone.stubbed());
      noteLimits(alone, plan.beyondLimits());
      return with(plan.parts(), alone, folder);
    }
    LinkPlan plan =
        LinkPlan.of(
            code,
            ownFiles(alone),
            symbols(alone, options),
            policy.callees(),
            setups(request.entries().preparations()),
            alone.stubbed());
    noteLimits(alone, plan.beyondLimits());
    return with(plan.parts(), alone, folder);
  }

  private void noteLimits(ReadTask module, Set<String> stubs) {
    if (policy.callees() == Callees.REAL && !stubs.isEmpty()) {
      user.note(
          "%s: its callees reach too much code, so these stay stubs: %s"
              .formatted(
                  module.file(),
                  Suggestions.listing(
                      stubs.stream().map(Demangler::readable).distinct().toList())));
    }
  }

  private List<BitcodeSymbols> cppSymbols(SourceRequest request) {
    List<BitcodeSymbols> symbols = new ArrayList<>();
    try {
      for (Path file :
          Stream.concat(Stream.of(request.file()), request.others().stream()).toList()) {
        List<String> flags =
            request.clangFlags().stream().filter(Language.of(file)::takesFlag).toList();
        symbols.add(PlainBitcode.of(file, flags, code.scratch()).symbols());
      }
    } catch (IOException e) {
      throw NativeBuild.scratchFailure(code.scratch(), e);
    }
    return symbols;
  }

  private ModuleSymbols symbols(ReadTask alone, ModuleOptions options) {
    SourceRequest asked = alone.request(code.root(), options);
    try (ClangEngine engine =
        ClangEngine.open(
            new SourceRequest(asked.file(), asked.clangFlags(), Set.of(), false, false)
                .withFiles(asked.file(), asked.others()))) {
      return ModuleSymbols.of(engine.program());
    }
  }

  private static Set<Path> ownFiles(ReadTask alone) {
    Set<Path> own = new HashSet<>(alone.linked());
    own.add(Path.of(alone.file()));
    return own;
  }

  /** The module with the files of a plan, whose wrappers are written below a folder. */
  ReadTask with(List<LinkPlan.Part> parts, ReadTask alone, Path folder) {
    LinkWrappers link =
        LinkWrappers.of(parts, alone.source(), code.root(), folder.resolve(alone.name()));
    LinkWrappers.write(link.texts(), code.root());
    return alone.with(link);
  }

  /** Writes the wrappers of a module, and deletes those of an earlier choice. */
  void writeOnly(ReadTask program) {
    LinkWrappers.write(program.link().texts(), code.root());
    program
        .link()
        .deleteOthers(code.root().resolve(policy.wrappers()).normalize().resolve(program.name()));
  }

  private static Set<String> setups(Preparations preparations) {
    return Stream.concat(Stream.of(preparations.general()), preparations.own().values().stream())
        .flatMap(Optional::stream)
        .map(Preparations.Options::setup)
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  @Override
  public void close() {
    code.close();
  }
}
