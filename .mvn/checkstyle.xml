<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN"
		"https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- The conventions that neither the formatter nor the compiler checks. A rule whose id is main or test applies only there. -->
<module name="Checker">
	<property name="tabWidth" value="4"/>
	<module name="SuppressionSingleFilter">
		<property name="id" value="main"/>
		<property name="files" value="src[\\/]test[\\/]"/>
	</module>
	<module name="SuppressionSingleFilter">
		<property name="id" value="test"/>
		<property name="files" value="src[\\/]main[\\/]"/>
	</module>
	<module name="LineLength">
		<property name="max" value="120"/>
	</module>
	<module name="JavadocPackage">
		<property name="id" value="main"/>
	</module>
	<module name="RegexpMultiline">
		<property name="id" value="main"/>
		<property name="format" value="(?&lt;!@NullMarked\n)(?&lt;=\*/\n)package "/>
		<property name="message" value="Mark the package as @NullMarked."/>
	</module>
	<module name="RegexpSingleline">
		<property name="format" value="\b(TODO|FIXME)\b|@author\b"/>
		<property name="message" value="Open work belongs in an issue, and authors belong in the version history."/>
	</module>
	<module name="RegexpSingleline">
		<property name="id" value="main"/>
		<property name="format" value="Metrics\.globalRegistry|System\.gc\(\)"/>
		<property name="message" value="A library must not touch the global meter registry or the garbage collector."/>
	</module>
	<module name="RegexpSingleline">
		<property name="id" value="test"/>
		<property name="format" value="\b(Thread|[A-Z]+)\.sleep\("/>
		<property name="message" value="Use virtual time, a latch or a condition with a deadline instead of sleeping."/>
	</module>
	<module name="RegexpSingleline">
		<property name="id" value="test"/>
		<property name="format" value="@Disabled\b"/>
		<property name="message" value="Repair the test or delete it."/>
	</module>
	<module name="RegexpSingleline">
		<property name="id" value="test"/>
		<property name="format" value="\bnew (Splittable)?Random\(\)"/>
		<property name="message" value="Use a fixed seed, so that a failure can be reproduced."/>
	</module>
	<module name="TreeWalker">
		<module name="AvoidStarImport"/>
		<module name="RedundantImport"/>
		<module name="UnusedImports"/>
		<module name="MethodLength">
			<property name="max" value="70"/>
		</module>
	</module>
</module>
