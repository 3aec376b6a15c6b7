package io.gossip.architecture;

import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.domain.JavaType;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import io.gossip.Internal;

/** Finds internal types in the signatures and supertypes that applications can see. */
final class ExposeNoInternalType extends ArchCondition<JavaClass> {

	private final String root;

	ExposeNoInternalType(String root) {
		super("expose no internal type");
		this.root = root;
	}

	@Override
	public void check(JavaClass type, ConditionEvents events) {
		if (!isVisible(type)) {
			return;
		}
		Stream.concat(type.getSuperclass().stream(), type.getInterfaces().stream())
			.map(JavaType::getAllInvolvedRawTypes)
			.forEach((involved) -> report(type.getFullName(), involved, events));
		for (JavaMember member : type.getMembers()) {
			if (isVisible(member.getModifiers()) && !member.isAnnotatedWith(Internal.class)) {
				report(member.getFullName(), member.getAllInvolvedRawTypes(), events);
				if (member instanceof JavaCodeUnit code) {
					report(member.getFullName(), code.getExceptionTypes(), events);
				}
			}
		}
	}

	private static boolean isVisible(JavaClass type) {
		return isVisible(type.getModifiers())
				&& type.getEnclosingClass().map(ExposeNoInternalType::isVisible).orElse(true);
	}

	private static boolean isVisible(Set<JavaModifier> modifiers) {
		return modifiers.contains(JavaModifier.PUBLIC) || modifiers.contains(JavaModifier.PROTECTED);
	}

	private void report(String place, Collection<JavaClass> involved, ConditionEvents events) {
		involved.stream()
			.filter((type) -> type.getName().startsWith(this.root) && type.getName().contains(".internal."))
			.forEach((type) -> events.add(SimpleConditionEvent.violated(type, place + " exposes " + type.getName())));
	}

}
