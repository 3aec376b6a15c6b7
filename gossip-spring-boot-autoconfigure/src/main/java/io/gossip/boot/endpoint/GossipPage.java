package io.gossip.boot.endpoint;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.Resource;
import org.springframework.util.MimeType;

/**
 * An {@link EndpointWebExtension @EndpointWebExtension} that shows the cluster as a page.
 * A browser asks for HTML and gets the page. All other clients get the JSON of
 * {@link GossipEndpoint} from the same address.
 */
@EndpointWebExtension(endpoint = GossipEndpoint.class)
class GossipPage {

	/** The folder of the page's files, on the classpath and below the endpoint. */
	static final String FOLDER = "page";

	private static final String HTML = "text/html;charset=UTF-8";

	private static final Pattern NAME = Pattern.compile("[a-z]+\\.(css|js|svg)");

	private static final Map<String, MimeType> TYPES = Map.of("css", MimeType.valueOf("text/css;charset=UTF-8"), "js",
			MimeType.valueOf("text/javascript;charset=UTF-8"), "svg", MimeType.valueOf("image/svg+xml"));

	private final String html;

	/**
	 * Creates the page.
	 * @param path the last segment of the endpoint's path, with which the links to the
	 * files of the page begin. The links are relative, so they also work behind a proxy
	 */
	GossipPage(String path) {
		try (InputStream file = new ClassPathResource(FOLDER + "/cluster.html", GossipPage.class).getInputStream()) {
			this.html = new String(file.readAllBytes(), StandardCharsets.UTF_8).replace("gossip/" + FOLDER + "/",
					path + "/" + FOLDER + "/");
		}
		catch (IOException ex) {
			throw new IllegalStateException("The page of the gossip endpoint cannot be read", ex);
		}
	}

	/**
	 * Returns the page. Its low source quality ({@code qs}) makes Jersey prefer JSON for
	 * a client that accepts any type, and does not belong in the response.
	 */
	@ReadOperation(produces = HTML + ";qs=0.5")
	public WebEndpointResponse<String> page() {
		return new WebEndpointResponse<>(this.html, MimeType.valueOf(HTML));
	}

	/**
	 * Returns a script, the style sheet or the icon of the page.
	 * @param folder {@code page}
	 * @param name the name of the file
	 * @return the file, or null (status 404) if there is none
	 */
	@ReadOperation(produces = { "text/javascript", "text/css", "image/svg+xml" })
	public @Nullable WebEndpointResponse<Resource> file(@Selector String folder, @Selector String name) {
		Matcher matcher = NAME.matcher(name);
		MimeType type = (folder.equals(FOLDER) && matcher.matches()) ? TYPES.get(matcher.group(1)) : null;
		Resource file = new ClassPathResource(FOLDER + "/" + name, GossipPage.class);
		return (type != null && file.exists()) ? new WebEndpointResponse<>(file, type) : null;
	}

}
