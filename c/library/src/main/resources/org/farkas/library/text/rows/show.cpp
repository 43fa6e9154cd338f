inline void show_text(const std::string &text) { show_bytes(text.data(), text.size()); }

template <typename Show, typename T> void show_pointer(Show show, const T *object) {
  if (object) show(*object);
  else show_word("NULL");
  row_now.values += !!object;
}

#ifdef __cpp_exceptions
/* Shows the class of an exception, and its message unless the standard library has made that. */
static inline void show_thrown(const std::exception &thrown) {
  std::string message = thrown.what(), name;
#ifdef __cpp_rtti
  name = typeid(thrown).name();
  name = name.substr(0, name.find('<'));
  name.resize(name.size() - (name[0] == 'N'));
  name = name.substr(name.find_last_of("0123456789: ") + 1);
#endif
  show_word(("throws " + name).c_str());
  if (message.find(' ') < message.find("::") && message.find('/') == message.npos) show_text(message);
}
static inline void show_caught() {
  try { throw; } catch (const std::exception &thrown) { show_thrown(thrown); } catch (...) { show_word("throws"); }
}
#define ROW_QUIETLY(...) try { __VA_ARGS__; } catch (...) {}
#define TRY(...) try { __VA_ARGS__; } catch (...) { show_caught(); }
#else
#define ROW_QUIETLY(...) __VA_ARGS__
#define TRY(...) __VA_ARGS__
#endif
