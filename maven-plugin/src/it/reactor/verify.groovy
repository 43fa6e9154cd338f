def log = new File(basedir, 'build.log').text
assert log =~ /Tests run: [1-9]\d*, Failures: 0, Errors: 0.* in shop\.ShopFarkasTest/
assert log.count('Changed behaviour') == 2
assert log.contains("'soon'")
assert !log.contains('\tat org.farkas.app')

def suite = new File(basedir, 'prices/src/test/java/prices/PricesFarkasTest.java').text
assert suite.contains('assertEquals(7,')
assert new File(basedir, 'farkas-out/project.json').isFile()
