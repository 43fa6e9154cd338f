def log = new File(basedir, 'build.log').text
assert log =~ /Tests run: [1-9]\d*, Failures: 0, Errors: 0.* in shop\.ShopFarkasTest/
assert log.contains('Passed in your build: 2 of 2')
assert log.count('Changed behaviour') == 2
assert log.contains("'soon'")
assert log.contains('Linux on aarch64 is not supported')
assert log.contains('Behaviour has changed, a test fails')
assert log.contains('Error occurred during initialization of VM') && log.contains('[jvm-failed]')
assert !log.contains('\tat org.farkas.app')

def suite = new File(basedir, 'prices/src/test/java/prices/PricesFarkasTest.java').text
assert suite.contains('assertEquals(7,')
assert new File(basedir, 'farkas-out/project.json').isFile()

// Results have this member only if uncontained runs were allowed.
def allowed = { String out ->
  def found = []
  new File(basedir, out).eachFileRecurse {
    if (it.name == 'result.json') found << it.text.contains('"missingProtection"')
  }
  found.unique()
}
assert allowed('farkas-out') == [false]
assert allowed('fresh-out') == [true]
