#include <stdexcept>

namespace plant {

struct Sensor {
    virtual ~Sensor() = default;
    virtual int read() = 0;
};

void alarm(int level);

class Pump {
public:
    explicit Pump(int limit);
    void arm();
    int step(Sensor &sensor);

private:
    int limit_;
    bool armed_ = false;
};

}
