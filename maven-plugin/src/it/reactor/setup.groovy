// The sources of the profile "edited".
def edited = new File(basedir, 'prices/src/edited/java/prices/Prices.java')
edited.parentFile.mkdirs()
edited.text = new File(basedir, 'prices/src/main/java/prices/Prices.java').text.replace('? 5', '? 7')
return true
