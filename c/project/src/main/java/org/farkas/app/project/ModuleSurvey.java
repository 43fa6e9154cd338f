package org.farkas.app.project;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GenerateOptions;
import org.farkas.app.delivery.ModuleState;
import org.farkas.app.search.StaticHelpers;
import org.farkas.base.OwnedFiles;
import org.farkas.base.SourceSpan;
import org.farkas.criteria.Criterion;
import org.farkas.frontend.clang.EmittedFunctions;
import org.farkas.frontend.clang.Program;
import org.farkas.frontend.clang.SystemHeaders;
import org.farkas.source.CppFunction;
import org.farkas.source.FunctionInfo;
import org.farkas.source.SourceModel;
import org.farkas.source.language.Language;
import org.jspecify.annotations.NullMarked;

/**
 * What a project must know of a module to share functions among its modules. It depends on no other
 * module, so any machine can make it. Places have the absolute paths of the project's machine.
 *
 * @param functions those that the user's files define, in source order
 * @param read the project's files that the module was compiled from, from the root
 * @param hashes of these files, of those that describe its stubs, and of all other headers
 * @param instances the instances of C++ templates
 * @param helpedByAuto see {@link org.farkas.app.project.callees.StubbedCallees#helpedByAuto}
 */
@NullMarked
record ModuleSurvey(
    List<Definition> functions,
    List<Unmarked> unmarked,
    List<String> read,
    Map<String, String> hashes,
    List<Instance> instances,
    Map<String, String> helpedByAuto) {

  /**
   * A function.
   *
   * @param helper see {@link FunctionInfo#helper}
   * @param reached whether tests reach it, directly or through its callers
   * @param obstacle why tests cannot call it; empty if that is unknown
   * @param targets its targets; counted only if the module may leave it untested
   * @param byCriterion the same for each part of the criterion
   */
  record Definition(
      String name,
      String shownName,
      String qualifiedName,
      SourceSpan where,
      boolean helper,
      boolean reached,
      String obstacle,
      long targets,
      Map<String, Long> byCriterion) {}

  /**
   * An instance of a template.
   *
   * @param obstacle why tests cannot call it; empty if they can
   */
  record Instance(String name, CppFunction.Instance of, String obstacle) {}

  /**
   * Code without targets.
   *
   * @param inFunction whether its owner is a function, and not a variable
   * @param wholeFunction whether the rest of that function must not be tested either
   */
  record Unmarked(
      String owner,
      String shownOwner,
      boolean inFunction,
      SourceSpan where,
      String reason,
      boolean wholeFunction) {}

  /**
   * Surveys a program.
   *
   * @param root of the project on this machine
   * @param original gives the name of a file on the project's machine
   */
  static ModuleSurvey of(
      LinkedFiles.Opened module, GenerateOptions options, Path root, UnaryOperator<Path> original) {
    Program program = module.engine().program();
    SourceModel source = program.source();
    StaticHelpers helpers = StaticHelpers.of(program);
    Set<String> preconditions = options.source().entries().preconditions();
    UnaryOperator<SourceSpan> placed =
        where ->
            new SourceSpan(
                original.apply(Path.of(where.file()).toAbsolutePath().normalize()).toString(),
                where.line(),
                where.column());
    List<String> read =
        program.userFiles().stream()
            .filter(file -> file.startsWith(root))
            .map(file -> root.relativize(file.normalize()).toString())
            .toList();
    Stream<String> callees =
        module.stubbed().files().stream()
            .filter(file -> file.startsWith(root))
            .map(file -> root.relativize(file).toString());
    Stream<String> headers =
        SystemHeaders.andOtherInputs(program).stream()
            .filter(file -> file.normalize().startsWith(root) || !OwnedFiles.isTemporary(file))
            .map(
                file ->
                    file.normalize().startsWith(root) ? root.relativize(file.normalize()) : file)
            .map(Path::toString);
    return new ModuleSurvey(
        source.functions().stream()
            .filter(each -> each.defined() && !each.fromSystemHeader())
            .filter(each -> !preconditions.contains(each.name()) && each.template().isEmpty())
            .map(
                each ->
                    definition(
                        each, placed.apply(each.where()), program, helpers, options.criterion()))
            .toList(),
        Stream.concat(
                program.unmarked().stream(),
                EmittedFunctions.missingIn(program, module.emitted()).stream())
            .map(
                code ->
                    new Unmarked(
                        code.owner(),
                        source.shownName(code.owner()),
                        source.function(code.owner()).isPresent(),
                        placed.apply(code.where()),
                        code.reason(),
                        code.wholeFunction()))
            .toList(),
        read,
        ModuleState.hashes(
            Stream.of(read.stream(), callees, headers).flatMap(it -> it).toList(), root),
        source.functions().stream().flatMap(ModuleSurvey::instance).toList(),
        module.stubbed().helpedByAuto());
  }

  private static Stream<Instance> instance(FunctionInfo function) {
    return function.cpp().stream()
        .flatMap(
            cpp ->
                cpp.instance().stream()
                    .map(it -> new Instance(function.name(), it, cpp.obstacle())));
  }

  private static Definition definition(
      FunctionInfo function,
      SourceSpan where,
      Program program,
      StaticHelpers helpers,
      Criterion criterion) {
    SourceModel source = program.source();
    boolean reached = function.callable() || helpers.isHelper(function.name());
    boolean counted =
        !reached
            || (source.language().has(Language.Trait.OWNED_HEADERS)
                && !Path.of(function.where().file()).equals(program.originalFile()));
    Function<Criterion, Long> count =
        each -> counted ? (long) each.count(source, Set.of(function.name())) : 0L;
    return new Definition(
        function.name(),
        source.shownName(function.name()),
        function.qualifiedName(),
        where,
        function.helper(),
        reached,
        function.cpp().map(CppFunction::obstacle).orElse(""),
        count.apply(criterion),
        criterion.parts().stream().collect(Collectors.toMap(Criterion::name, count)));
  }
}
