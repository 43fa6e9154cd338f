"""Prints a reactive C program of 700 rules, in the style of Test-Comp."""
import random
random.seed(3)
print('extern int __VERIFIER_nondet_int(void);\nint mode = 0, gear = 0, load = 5, heat = 7;\nint step(int event)\n{')
def state(): return f'(mode == {random.randrange(5)} && gear == {random.randrange(3)} && load {random.choice("<>")} {random.randrange(-200,200)} && heat {random.choice("<>")} {random.randrange(-200,200)})'
for i in range(700):
    print(f'    if (event == {random.randint(1,6)} && ({" || ".join(state() for _ in range(random.choice([1,1,2,3])))})) {{')
    print(f'        load = (load * {random.randint(2,9)} / 10 + {random.randrange(999)}) % 300 - 150; heat = (heat + load + {random.randrange(999)}) / 5 % 400 - 100;')
    print(f'        mode = {random.randrange(5)}; gear = {random.randrange(3)}; return {i};\n    }}')
print('    return -1;\n}\nint main(void)\n{\n    for (;;) {\n        int event = __VERIFIER_nondet_int();\n        if (event < 1 || event > 6) return 0;\n        step(event);\n    }\n}')
