package org.farkas.frontend.clang.cpp.declared;

import static org.bytedeco.llvm.global.clang.CXCursor_Constructor;
import static org.bytedeco.llvm.global.clang.CXCursor_Destructor;
import static org.bytedeco.llvm.global.clang.CXCursor_ParmDecl;
import static org.bytedeco.llvm.global.clang.clang_Cursor_getMangling;

import java.util.List;
import java.util.regex.Pattern;
import org.farkas.frontend.clang.ast.AstNode;
import org.farkas.frontend.clang.declarations.FixedAddresses;
import org.farkas.source.CType;
import org.farkas.source.FixedMemory;
import org.jspecify.annotations.NullMarked;

/** Finds the memory that a C++ file names by address. */
@NullMarked
public final class DeviceRegisters {
  /** Stands for registers whose type is not plain; the search finds out how many there are. */
  private static final CType WORD = CType.Int.UNSIGNED;

  /** A file may have thousands of instances, so only those of templates with a cast are read. */
  private static final Pattern CAST = Pattern.compile("reinterpret_cast|\\*\\s*\\)");

  private DeviceRegisters() {}

  public static List<FixedMemory> in(CppDeclarations declarations, PlainTypes types, String text) {
    FixedAddresses addresses = FixedAddresses.ofCpp(type -> types.read(type).orElse(WORD));
    for (AstNode each : declarations.definitions()) {
      if (!CppDeclarations.templated(each)) {
        add(each, addresses);
      } else if (each.start() < each.end()
          && each.end() <= text.length()
          && CAST.matcher(text).region(each.start(), each.end()).find()) {
        declarations.instances().orElseThrow().made(each).forEach(it -> add(it, addresses));
      }
    }
    declarations.initialised().stream()
        .filter(each -> each.kind() != CXCursor_ParmDecl && !CppDeclarations.templated(each))
        .forEach(each -> addresses.add(each, each.spelling()));
    return addresses.all();
  }

  private static void add(AstNode function, FixedAddresses addresses) {
    List<String> symbols =
        function.kind() == CXCursor_Constructor || function.kind() == CXCursor_Destructor
            ? LinkedSymbols.symbols(function)
            : List.of(clang_Cursor_getMangling(function.cursor()).getString());
    symbols.forEach(each -> addresses.add(function, each));
  }
}
