package org.farkas.frontend.clang.api;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_FunctionTemplate;
import static org.bytedeco.llvm.global.clang.CXType_Record;
import static org.bytedeco.llvm.global.clang.clang_Type_getSizeOf;
import static org.bytedeco.llvm.global.clang.clang_getTypeDeclaration;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bytedeco.llvm.clang.CXCursor;
import org.bytedeco.llvm.clang.CXType;
import org.farkas.frontend.clang.api.CallForm.Plain;
import org.farkas.frontend.clang.api.CppInterface.Call;
import org.farkas.frontend.clang.api.CppInterface.Passing;
import org.farkas.frontend.clang.api.CppInterface.Value;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.ast.Cursors;
import org.farkas.frontend.clang.ast.TranslationUnit;
import org.farkas.frontend.clang.cpp.declared.CppNames;
import org.farkas.frontend.clang.cpp.declared.CppTypes;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the calls of some public headers. It starts from their functions and classes, and adds the
 * classes that these name. A call that does not compile is for the caller to remove.
 */
@NullMarked
final class InterfaceReader {
  private static final int MAX_CLASSES = 400;
  private static final List<String> STANDARD_EXCEPTIONS =
      Stream.of(
              "out_of_range",
              "invalid_argument",
              "length_error",
              "domain_error",
              "overflow_error",
              "range_error",
              "logic_error",
              "runtime_error",
              "exception")
          .map("std::"::concat)
          .toList();

  private final TranslationUnit unit;
  private final Predicate<Path> isOwn;
  private final TemplateProbes probes;
  private final ClassReader members;
  private final ValueReader values;
  private final CallReader reader;
  private final HelperCalls helpers;
  private final PublicDeclarations declarations;
  private final List<Call> calls = new ArrayList<>();
  private final SequencedMap<String, CppInterface.Type> classes = new LinkedHashMap<>();

  InterfaceReader(
      TranslationUnit unit, Exposure exposure, TemplateProbes probes, Set<String> usedMembers) {
    this.isOwn = exposure::isOfLibrary;
    this.unit = unit;
    this.probes = probes;
    this.members = new ClassReader(unit, probes);
    this.values = new ValueReader(unit, members::isMoveOnly, usedMembers);
    this.reader = new CallReader(unit, values);
    this.helpers = new HelperCalls(unit, values, members, calls, classes);
    this.declarations = new PublicDeclarations(unit, exposure, probes, values);
  }

  /** The headers that define a function which only one file may have. */
  Set<Path> definers() {
    return declarations.definers;
  }

  CppInterface read() {
    List<AstNode> top = unit.topLevel();
    top.stream()
        .filter(it -> it.spelling().equals(TemplateProbes.NAMESPACE))
        .forEach(it -> probes.take(it.children()));
    declarations.read(top).forEach(all -> all.forEach(it -> add(it, Optional.empty(), all)));
    StandardTypes standard = new StandardTypes(values, calls, classes);
    int next = 0;
    do {
      for (; next < Math.min(values.met.size(), MAX_CLASSES); next++) {
        CXType each = values.met.get(next);
        if (each.kind() == CXType_Record && !Cursors.inSystemHeader(each)) {
          addClass(each);
        } else {
          standard.add(each);
        }
      }
    } while (declarations.inventInstance());
    if (values.hasCommandLines) {
      standard.addCommandLines();
    }
    new ObjectArrays(values).addVectors(calls, classes);
    List<CXType> own =
        values.met.stream()
            .filter(it -> it.kind() == CXType_Record && !Cursors.inSystemHeader(it))
            .filter(it -> classes.containsKey(ValueReader.spelled(it)))
            .toList();
    own.forEach(helpers::addFake);
    own.forEach(helpers::addHeapCalls);
    helpers.addFree();
    Set<String> seen = new HashSet<>();
    return new CppInterface(
        calls.stream()
            .filter(it -> seen.add(it.name() + it.overload()))
            .filter(
                it ->
                    Stream.concat(it.parameters().stream(), Stream.of(it.result()))
                        .flatMap(each -> each.objectClass().stream())
                        .allMatch(classes::containsKey))
            .toList(),
        classes,
        values.constants,
        exceptions(own),
        top.stream().map(AstNode::spelling).collect(Collectors.toSet()),
        declarations.offered);
  }

  private void add(CXCursor function, Optional<CXType> owner, List<CXCursor> overloads) {
    declarations.offer(function);
    ReturnedRanges ranges = new ReturnedRanges(values, probes);
    if (function.kind() != CXCursor_FunctionTemplate) {
      for (Call each : reader.of(function, new CallReader.Place(owner, overloads))) {
        calls.add(ranges.collected(each, function));
        helpers.addStore(each, CppTypes.result(function));
        helpers.addRange(each, owner);
      }
      return;
    }
    for (CXCursor each : new FunctionTemplates(reader, probes).instances(function, owner)) {
      List<CXCursor> all = Stream.concat(overloads.stream(), Stream.of(each)).toList();
      reader
          .of(each, new CallReader.Place(owner, all))
          .forEach(it -> calls.add(ranges.collected(it, each)));
    }
  }

  private void addClass(CXType type) {
    String name = ValueReader.spelled(type);
    Optional<StandIn> standIn = probes.standIn(name);
    // The objects of a copied library, and stand-ins, are only passed on.
    List<CXCursor> all =
        standIn.isEmpty() && declarations.isIn(clang_getTypeDeclaration(type), isOwn)
            ? members.functions(type)
            : List.of();
    List<CXType> bases = members.lineage(type).skip(1).filter(CppTypes::isSpellable).toList();
    bases.forEach(values::meet);

    classes.put(
        name,
        new CppInterface.Type(
            values.record(name),
            bases.stream().map(ValueReader::spelled).toList(),
            members.isPolymorphic(type),
            "",
            members.hides(type),
            standIn.map(StandIn::definition).orElse("")));
    boolean constructs =
        declarations.isForCallers(type)
            && members.isDestructible(type)
            && !members.isAbstract(type);
    for (CXCursor each : all) {
      boolean isConstructor = ClassReader.constructs(each);
      if (each.kind() != CXCursor_Destructor && (constructs || !isConstructor)) {
        add(
            each,
            Optional.of(type),
            all.stream()
                .filter(
                    it ->
                        isConstructor
                            ? ClassReader.constructs(it)
                            : Cursors.name(it).equals(Cursors.name(each)))
                .toList());
      }
    }
    Value made = values.object("", type, Passing.CONSTRUCTION, false);
    if (standIn.isPresent()) {
      calls.add(Call.helper(name, Plain.PARENTHESES, made));
    } else if (constructs && clang_Type_getSizeOf(type) > 0 && !members.declaresConstructor(type)) {
      String qualified = CppNames.qualified(clang_getTypeDeclaration(type));
      calls.add(Call.helper(qualified, Plain.BRACES, made));
      helpers.addAggregate(type, qualified);
    } else if (constructs && lacksDefault(type, all)) {
      calls.add(
          Call.helper(CppNames.qualified(clang_getTypeDeclaration(type)), Plain.PARENTHESES, made));
    }
    if (members.bases(type).stream().anyMatch(InterfaceReader::isException)) {
      calls.add(
          Call.helper(
              "std::exception::what",
              new CallForm.Method("what"),
              new Value("", ValueReader.text("").type(), Passing.PLAIN, "const char *"),
              values.object(Call.RECEIVER, type, Passing.REFERENCE, true)));
    }
    unit.fields(type).stream().filter(values::isOpen).forEach(it -> helpers.addField(type, it));
  }

  /** The probe for the members of an instance does not inherit its default constructor. */
  private boolean lacksDefault(CXType type, List<CXCursor> functions) {
    Predicate<CXCursor> isDefault =
        it ->
            it.kind() == CXCursor_Constructor
                && CallReader.isUsable(it)
                && CppTypes.parameters(it).isEmpty();
    return !functions.isEmpty()
        && functions.stream().noneMatch(isDefault)
        && members.written(type).stream().map(AstNode::cursor).anyMatch(isDefault);
  }

  private static boolean isException(CXType type) {
    return ValueReader.spelled(type).equals("std::exception");
  }

  /** Those that derive from {@code std::exception} or have such a name, and the usual ones. */
  private List<String> exceptions(List<CXType> own) {
    return Stream.concat(
            own.stream()
                .filter(
                    it ->
                        clang_Type_getSizeOf(it) > 0
                            && (members.bases(it).stream().anyMatch(InterfaceReader::isException)
                                || ValueReader.spelled(it).matches("(?i).*(error|exception)")))
                .sorted(Comparator.comparingInt(it -> -members.bases(it).size()))
                .map(ValueReader::spelled),
            STANDARD_EXCEPTIONS.stream())
        .toList();
  }
}
