namespace plant {

struct Gauge {
    unsigned char level;
    int check() const;
};

int Gauge::check() const
{
    if (level > 300)
        return 2;
    if (level > 9)
        throw 1;
    return 0;
}

}
