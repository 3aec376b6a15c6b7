package io.gossip.boot.properties;

import io.gossip.Internal;

/**
 * Measures how far a name is from the one that may have been meant.
 *
 * @hidden
 */
@Internal
public final class EditDistance {

	private EditDistance() {
	}

	/** Returns the Levenshtein distance of two texts. */
	public static int between(String one, String other) {
		int[] row = new int[other.length() + 1];
		for (int j = 0; j <= other.length(); j++) {
			row[j] = j;
		}
		for (int i = 1; i <= one.length(); i++) {
			int diagonal = row[0];
			row[0] = i;
			for (int j = 1; j <= other.length(); j++) {
				int replaced = diagonal + ((one.charAt(i - 1) == other.charAt(j - 1)) ? 0 : 1);
				diagonal = row[j];
				row[j] = Math.min(replaced, 1 + Math.min(row[j], row[j - 1]));
			}
		}
		return row[other.length()];
	}

}
