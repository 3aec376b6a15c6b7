<?xml version="1.0" encoding="UTF-8"?>
<config xmlns="http://www.ehcache.org/v3">
	<cache alias="xml">
		<heap>100</heap>
	</cache>
	<cache alias="xml-with-writer">
		<loader-writer>
			<class>shop.JCacheTests$EhcacheRows</class>
		</loader-writer>
		<heap>100</heap>
	</cache>
</config>
