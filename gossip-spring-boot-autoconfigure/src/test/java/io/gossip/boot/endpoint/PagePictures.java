package io.gossip.boot.endpoint;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;

import io.gossip.boot.autoconfigure.TestNode;

/** Draws the pictures of the page for the documents. CONTRIBUTING.md has the command. */
final class PagePictures {

	private static final int WIDTH = 1360;

	private static final int HEIGHT = 800;

	private static final int LOW_HEIGHT = 560;

	/**
	 * The last bits of each colour. Nobody sees them, but they take a quarter of the
	 * bytes.
	 */
	private static final int INVISIBLE_BITS = 0x030303;

	private PagePictures() {
	}

	/**
	 * Draws all pictures.
	 * @param args the folder to write them to
	 */
	public static void main(String[] args) throws IOException {
		Path folder = Path.of(args[0]);
		try (Browser browser = new Browser(); PageServer server = new PageServer()) {
			draw(browser, server.add("few", SampleCluster.ofTwelve()), folder.resolve("cluster.png"));
			draw(browser, server.add("many", SampleCluster.deadRack(2000, SampleCluster.ZONES)),
					folder.resolve("cluster-2000.png"));
			drawSheet(browser, server.add("jobs", SampleCluster.withJobs()), "jobs", folder);
			drawSheet(browser, server.add("caches", SampleCluster.withCaches()), "caches", folder);
		}
	}

	private static void drawSheet(Browser browser, String url, String view, Path folder) throws IOException {
		Path file = folder.resolve(view + ".png");
		browser.open(url, WIDTH, LOW_HEIGHT, false);
		browser.choose(view);
		browser.evaluate("document.body.style.minHeight = 0");
		browser.save(file, false);
		compress(file);
	}

	private static void draw(Browser browser, String url, Path file) throws IOException {
		browser.open(url, WIDTH, HEIGHT, false);
		TestNode.await("the map", () -> browser.evaluate("!!document.querySelector('#map svg')").asBoolean());
		// Stop the animations at the same place in each picture.
		browser.evaluate("document.getAnimations().forEach((each) => { each.pause(); each.currentTime = 300; })");
		browser.save(file, false);
		compress(file);
	}

	/** Writes a picture again with fewer bytes. Chromium compresses quickly, not well. */
	private static void compress(Path file) throws IOException {
		BufferedImage drawn = ImageIO.read(file.toFile());
		BufferedImage opaque = new BufferedImage(drawn.getWidth(), drawn.getHeight(), BufferedImage.TYPE_INT_RGB);
		for (int y = 0; y < drawn.getHeight(); y++) {
			for (int x = 0; x < drawn.getWidth(); x++) {
				opaque.setRGB(x, y, drawn.getRGB(x, y) | INVISIBLE_BITS);
			}
		}
		Files.delete(file);
		ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
		ImageWriteParam parameters = writer.getDefaultWriteParam();
		parameters.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
		parameters.setCompressionQuality(0);
		try (ImageOutputStream out = ImageIO.createImageOutputStream(file.toFile())) {
			writer.setOutput(out);
			writer.write(null, new IIOImage(opaque, null, null), parameters);
		}
		finally {
			writer.dispose();
		}
	}

}
