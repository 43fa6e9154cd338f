package org.farkas.library.views;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.farkas.frontend.clang.api.CppInterface;
import org.farkas.library.api.ApiParameter;
import org.farkas.library.api.LibraryApi;
import org.farkas.library.api.PoolType;
import org.farkas.source.CType;
import org.jspecify.annotations.NullMarked;

/** The views of a library. One may refer to others, and to itself, by their indexes. */
@NullMarked
public final class Views {
  /**
   * What a caller can see of one type.
   *
   * @param poolType its index among the types of the interface, or {@link Form#NONE}
   * @param byValue whether its function takes the structure itself, as a call has returned it
   * @param variant the member of a union that it shows; may be empty
   * @param parts they change while views are learnt
   */
  public record View(
      CType.Record type, int poolType, boolean byValue, String variant, List<ViewPart> parts) {}

  private final LibraryApi api;
  private final List<View> all = new ArrayList<>();
  private final int[] ofTypes;
  private final int[] ofResults;

  Views(LibraryApi api) {
    this.api = api;
    this.ofTypes = new int[api.types().size()];
    this.ofResults = new int[api.operations().size()];
    Arrays.fill(ofTypes, Form.NONE);
    Arrays.fill(ofResults, Form.NONE);
    for (int i = 0; i < ofTypes.length; i++) {
      if (api.types().get(i).type() instanceof CType.Record it) {
        ofTypes[i] = add(new View(it, i, false, "", new ArrayList<>()));
      }
    }
  }

  public List<View> all() {
    return all;
  }

  public View get(int index) {
    return all.get(index);
  }

  int add(View view) {
    all.add(view);
    return all.size() - 1;
  }

  /** The index of the view of a type, or {@link Form#NONE}. */
  public int ofType(int type) {
    return ofTypes[type];
  }

  /** The index of a view that shows the result of an operation in place of its type's. */
  public int ofResult(int operation) {
    return ofResults[operation];
  }

  void setResult(int operation, int view) {
    ofResults[operation] = view;
  }

  /** The expression with {@code $0} that gives a string, a container or the like as a text. */
  public String standardText(int view) {
    int type = get(view).poolType;
    return type == Form.NONE
        ? ""
        : api.types().get(type).cpp().map(CppInterface.Type::text).orElse("");
  }

  public boolean showsContents(int view) {
    return view != Form.NONE && (!get(view).parts.isEmpty() || !standardText(view).isEmpty());
  }

  /** How the result of an operation is shown. */
  public Form resultOf(int operation) {
    ApiParameter result = api.operations().get(operation).result();
    return ofResults[operation] != Form.NONE
        ? Form.ofObject(result.declared(), ofResults[operation], true)
        : formOf(result, result.declared());
  }

  /** How a value of a parameter is shown. For an output, the type is that of its variable. */
  public Form formOf(ApiParameter parameter, CType type) {
    if (type.isNumber()) {
      return Form.ofNumber(type, parameter.name().isEmpty() ? parameter.choices() : List.of());
    }
    PoolType target = api.types().get(parameter.type());
    if (ofTypes[parameter.type()] != Form.NONE) {
      boolean byValue =
          parameter.role() == ApiParameter.Role.OBJECT
              && (parameter.isByValue() || parameter.isReference());
      return Form.ofObject(type, ofTypes[parameter.type()], byValue);
    }
    return Form.of(
        target.type().isChar()
            ? Form.Kind.TEXT
            : target.type() instanceof CType.Void ? Form.Kind.ITEM : Form.Kind.PRESENCE,
        type);
  }
}
