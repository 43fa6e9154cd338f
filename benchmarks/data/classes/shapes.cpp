// Virtual calls, new and delete, a virtual destructor.
namespace {
struct Shape {
  virtual ~Shape() = default;
  virtual int corners() const = 0;
  virtual int area() const = 0;
};

struct Square : Shape {
  explicit Square(int side) : side(side) {}
  int corners() const override { return 4; }
  int area() const override { return side * side; }
  int side;
};

struct Triangle : Shape {
  explicit Triangle(int base) : base(base) {}
  int corners() const override { return 3; }
  int area() const override { return base / 2; }
  int base;
};

Shape *make(bool square, int size) {
  if (square) return new Square(size);
  return new Triangle(size);
}
}  // namespace

int classify(bool square, unsigned char size) {
  Shape *shape = make(square, size);
  int corners = shape->corners();
  int area = shape->area();
  delete shape;
  if (corners > 4) return -1;
  if (area == 144) return 1;
  if (area == 200) return 2;
  return 0;
}
