// The sources of the profile "edited".
def edited = new File(basedir, 'prices/src/edited/java/prices/Prices.java')
edited.parentFile.mkdirs()
edited.text = new File(basedir, 'prices/src/main/java/prices/Prices.java').text.replace('? 5', '? 7')

// A JDK that ends as Java does when it cannot start.
def jdk = new File(basedir, 'broken-jdk')
new File(jdk, 'bin').mkdirs()
new File(jdk, 'release').text = 'JAVA_VERSION="25"\n'
for (name in ['bin/java', 'bin/javac']) {
  new File(jdk, name).text = '#!/bin/sh\necho Error occurred during initialization of VM\nexit 1\n'
  new File(jdk, name).setExecutable(true)
}
return true
