package io.gossip.boot.values;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

import io.gossip.boot.properties.EditDistance;

/** Compares keys, however they are spelled. */
final class Spelling {

	private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\p{N}]");

	private static final int MAX_EDITS = 2;

	private Spelling() {
	}

	static String lettersOf(Object name) {
		return SEPARATORS.matcher(name.toString()).replaceAll("").toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns whether the {@linkplain #lettersOf letters} of a key begin with others. It
	 * allocates nothing, because each record asks this of every key after a change.
	 */
	static boolean beginsWith(String key, String letters) {
		int matched = 0;
		for (int i = 0; i < key.length() && matched < letters.length(); i++) {
			char next = key.charAt(i);
			if (Character.isLetterOrDigit(next) && Character.toLowerCase(next) != letters.charAt(matched++)) {
				return false;
			}
		}
		return matched == letters.length();
	}

	/** Returns the known key of which another is most likely a misspelling. */
	static Optional<String> findIntended(String key, Collection<String> known) {
		return known.stream()
			.filter((each) -> key.length() <= 2 * each.length() && distance(key, each) <= MAX_EDITS)
			.min(Comparator.comparingInt((each) -> distance(key, each)));
	}

	/** A key in camel case or with underscores is as near as one in kebab case. */
	private static int distance(String key, String known) {
		if (lettersOf(key).equals(lettersOf(known))) {
			return 0;
		}
		String typed = key.toLowerCase(Locale.ROOT).replace('_', '-');
		String kebab = known.toLowerCase(Locale.ROOT);
		return Math.min(EditDistance.between(typed, kebab), EditDistance.between(typed, kebab.replace("-", "")));
	}

}
