package org.farkas.frontend.clang.lowering;

import static org.bytedeco.llvm.global.LLVM.LLVMConstIntGetSExtValue;
import static org.bytedeco.llvm.global.LLVM.LLVMGetInitializer;
import static org.bytedeco.llvm.global.LLVM.LLVMIsAGlobalVariable;
import static org.bytedeco.llvm.global.LLVM.LLVMIsDeclaration;
import static org.farkas.frontend.clang.lowering.ModuleEditor.exists;
import static org.farkas.frontend.clang.lowering.ModuleEditor.name;
import static org.farkas.frontend.clang.lowering.ModuleEditor.operands;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bytedeco.llvm.LLVM.LLVMValueRef;
import org.jspecify.annotations.NullMarked;

/**
 * An object or one of its bases, read from {@code type_info} objects (Itanium C++ ABI 2.9.5).
 *
 * @param type the name of its {@code type_info}
 * @param offsetBytes from the start of the complete object
 * @param exposed whether it is a public base of the class that names it
 * @param known whether its list of bases is complete, and none of them is virtual
 */
@NullMarked
record Subobject(
    String type, long offsetBytes, boolean exposed, boolean known, List<Subobject> bases) {
  private static final String ROOT = "_ZTISt9exception";
  private static final String LOGIC = "_ZTISt11logic_error";
  private static final String RUN_TIME = "_ZTISt13runtime_error";

  /** The bases of the classes whose {@code type_info} is in the library. */
  private static final Map<String, String> LIBRARY =
      Map.ofEntries(
          Map.entry(LOGIC, ROOT),
          Map.entry(RUN_TIME, ROOT),
          Map.entry("_ZTISt8bad_cast", ROOT),
          Map.entry("_ZTISt9bad_alloc", ROOT),
          Map.entry("_ZTISt20bad_array_new_length", "_ZTISt9bad_alloc"),
          Map.entry("_ZTISt12domain_error", LOGIC),
          Map.entry("_ZTISt16invalid_argument", LOGIC),
          Map.entry("_ZTISt12length_error", LOGIC),
          Map.entry("_ZTISt12out_of_range", LOGIC),
          Map.entry("_ZTISt11range_error", RUN_TIME),
          Map.entry("_ZTISt14overflow_error", RUN_TIME),
          Map.entry("_ZTISt15underflow_error", RUN_TIME));

  private static final int VIRTUAL = 1;
  private static final int PUBLIC = 2;
  private static final int OFFSET_SHIFT = 8;

  /** A complete object of a type. */
  static Subobject of(LLVMValueRef typeInfo) {
    return of(typeInfo, 0, true);
  }

  private static Subobject of(LLVMValueRef typeInfo, long offset, boolean exposed) {
    String type = name(typeInfo);
    if (!exists(LLVMIsAGlobalVariable(typeInfo))
        || LLVMIsDeclaration(typeInfo) != 0
        || type.matches("_ZTI[PM].*")) {
      return ofLibrary(type, offset, exposed);
    }
    // A table and a name; then one public base at offset 0, or two numbers and a list of bases.
    List<LLVMValueRef> members = operands(LLVMGetInitializer(typeInfo));
    List<Subobject> bases = new ArrayList<>();
    boolean known = true;
    if (members.size() == 3) {
      bases.add(of(members.getLast(), offset, true));
    }
    for (int i = 4; i + 1 < members.size(); i += 2) {
      long flags = LLVMConstIntGetSExtValue(members.get(i + 1));
      known &= (flags & VIRTUAL) == 0;
      bases.add(of(members.get(i), offset + (flags >> OFFSET_SHIFT), (flags & PUBLIC) != 0));
    }
    return new Subobject(type, offset, exposed, known, bases);
  }

  private static Subobject ofLibrary(String type, long offset, boolean exposed) {
    String base = LIBRARY.get(type);
    return base == null
        ? new Subobject(
            type, offset, exposed, type.equals(ROOT) || type.matches("_ZTI[a-z]"), List.of())
        : new Subobject(type, offset, exposed, true, List.of(ofLibrary(base, offset, true)));
  }

  /** Itself and all its direct and indirect bases. */
  Stream<Subobject> all() {
    return Stream.concat(Stream.of(this), bases.stream().flatMap(Subobject::all));
  }

  boolean isComplete() {
    return all().allMatch(Subobject::known);
  }

  private boolean exposes(Subobject part) {
    return equals(part) || bases.stream().anyMatch(each -> each.exposed && each.exposes(part));
  }

  /** The part of a type, if it is unambiguous and public: what a handler of that type gets. */
  Optional<Subobject> base(String wanted) {
    return only(all().filter(each -> each.type.equals(wanted))).filter(this::exposes);
  }

  /** The result of a {@code dynamic_cast} of one part of this object ([expr.dynamic.cast]). */
  Optional<Subobject> cast(Subobject from, String wanted) {
    return only(all().filter(each -> each.type.equals(wanted) && each.exposes(from)))
        .or(() -> base(wanted).filter(_ -> exposes(from)));
  }

  private static Optional<Subobject> only(Stream<Subobject> parts) {
    return Optional.of(parts.toList()).filter(all -> all.size() == 1).map(List::getFirst);
  }
}
