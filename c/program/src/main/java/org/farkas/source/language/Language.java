package org.farkas.source.language;

import java.nio.file.Path;
import java.util.regex.Pattern;
import org.farkas.source.CallSequence;
import org.farkas.source.CppEntry;
import org.farkas.source.FurtherArguments;
import org.farkas.source.PreparedEntry;
import org.farkas.source.VolatileReads;
import org.jspecify.annotations.NullMarked;

/**
 * C or C++. Both use one pipeline; code that must tell them apart asks for the {@link Trait} that
 * makes the difference. Only where each language has code of its own (reading flags and files,
 * writing suites) does a {@code switch} choose that code.
 */
@NullMarked
public enum Language {
  C("c", "gcc"),
  CPP("c++", "g++");

  /** What holds for one language and not for the other. Each names its language. */
  public enum Trait {
    /** Single functions of other files can be linked, and stubs follow their source. */
    LINKED_FILES(C),
    /** Tests can call a setup function and constructors of handles; see {@link PreparedEntry}. */
    PREPARED_CALLS(C),
    /** {@code --calls} is supported; see {@link CallSequence}. */
    CALL_SEQUENCES(C),
    /** {@code --volatile-reads} is supported; see {@link VolatileReads}. */
    VOLATILE_READS(C),
    /** {@code --variadic} is supported; see {@link FurtherArguments}. */
    VARIADIC_TYPES(C),
    /** Paths can be enumerated. */
    PATH_CRITERIA(C),
    /** Refinement works. Its frontier tests do not handle the call stacks of C++. */
    REFINEMENT(C),
    /** A suite can repeat a run that does not return, or in which an allocation fails. */
    ABNORMAL_RUNS(C),
    /** Suites align their inputs for every type, if the unit converts pointers to integers. */
    ALIGNED_INPUTS(C),
    /**
     * The functions of the source model are generated {@linkplain CppEntry entries}, and the user's
     * bodies have other symbols. The generated text also defines the variables of other files.
     */
    GENERATED_ENTRIES(CPP),
    /**
     * The standard library has templates, which are compiled into the program, and a run-time part,
     * which is linked. Its containers keep their elements in heap blocks of variable size.
     */
    CLASS_LIBRARY(CPP),
    /** {@code --instantiate} is supported. */
    TEMPLATES(CPP),
    /** Any call without a model may throw or call back. */
    EXCEPTIONS(CPP),
    /** A build takes seconds, so that time and further builds are rationed. */
    SLOW_BUILDS(CPP),
    /** The functions of a header belong to the source file of the same name. */
    OWNED_HEADERS(CPP),
    /** Suites use a test framework unless the user asks for a plain program. */
    DEFAULT_FRAMEWORK(CPP);

    private final Language language;

    Trait(Language language) {
      this.language = language;
    }
  }

  private static final Pattern CPP_SUFFIX =
      Pattern.compile("\\.(C|H|(?i:cpp|cc|cxx|c\\+\\+|cp|hpp|hh|hxx|tpp|ipp))");

  private final String label;
  private final String gnuCompiler;

  Language(String label, String gnuCompiler) {
    this.label = label;
    this.gnuCompiler = gnuCompiler;
  }

  /** The language of a file, by its name. */
  public static Language of(Path file) {
    String name = file.toString();
    if (name.endsWith(".c")) {
      return C;
    }
    String suffix = name.substring(Math.max(0, name.lastIndexOf('.')));
    return CPP_SUFFIX.matcher(suffix).matches() ? CPP : C;
  }

  public boolean has(Trait trait) {
    return trait.language == this;
  }

  /** Its name in results, and for a compiler's {@code -x}. */
  public String label() {
    return label;
  }

  /** The GCC command that builds its suites. */
  public String gnuCompiler() {
    return gnuCompiler;
  }

  /** False for a flag that names a standard of the other language. */
  public boolean takesFlag(String flag) {
    return !flag.matches("-?-std=.*") || flag.contains("++") == (this == CPP);
  }

  /** Declarations of C, as a file of this language must write them. */
  public String withCLinkage(String declarations) {
    return this == CPP ? "extern \"C\" {\n" + declarations + "}\n" : declarations;
  }
}
