// Multiple inheritance and dynamic_cast, also across the hierarchy.
namespace {
struct Reader {
  virtual ~Reader() = default;
  virtual int read() const { return 1; }
};

struct Writer {
  virtual ~Writer() = default;
  virtual void write(int) {}
};

struct Loopback : Reader, Writer {
  int read() const override { return last; }
  void write(int value) override { last = value; }
  int last = 0;
};
}  // namespace

int echo(bool loop, int value) {
  Loopback loopback;
  Writer sink;
  Writer *writer = &sink;
  if (loop) writer = &loopback;
  writer->write(value);
  Reader *reader = dynamic_cast<Reader *>(writer);
  if (reader == nullptr) return 0;
  if (reader->read() != value) return -1;
  if (dynamic_cast<Loopback &>(*reader).last == 77) return 2;
  return 1;
}
