package io.gossip.config;

/** Thrown if the value of a setting is invalid or conflicts with other settings. */
public final class InvalidSettingException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	private final String setting;

	private final String value;

	private final String rule;

	/**
	 * Creates an exception whose message names the setting, the value and the rule.
	 * @param setting the name of the setting, such as {@code transport.port}
	 * @param value the value, or a description of it if it is a secret
	 * @param rule the rule that the value breaks, such as "must be within 0 to 65535"
	 */
	public InvalidSettingException(String setting, Object value, String rule) {
		super("Setting '" + setting + "' is " + value + ": it " + rule);
		this.setting = setting;
		this.value = String.valueOf(value);
		this.rule = rule;
	}

	/** Returns the name of the setting, such as {@code transport.port}. */
	public String setting() {
		return this.setting;
	}

	/** Returns the offending value, or a description of it if it is a secret. */
	public String value() {
		return this.value;
	}

	/** Returns the rule that the value breaks. */
	public String rule() {
		return this.rule;
	}

}
