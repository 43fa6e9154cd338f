int share(unsigned char parts)
{
    if (parts > 300)
        return 0;
    return 60 / (parts + parts);
}
