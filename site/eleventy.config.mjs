// Eleventy's configuration. .ci/site runs it in the repository's root, to which all paths are relative.
import { readFileSync } from 'node:fs'
import { readNavigation } from './navigation.mjs'
import { readManual, relativeUrl } from './pages.mjs'

const CONSOLE = 'services/console/src/main/resources/moldau/console/web'
const MERMAID = 'site/node_modules/@mermaid-js/tiny'
const FONT = 'site/node_modules/@fontsource-variable/inter'

export default function (eleventy) {
  const { pages, copies } = readManual()
  eleventy.addGlobalData('pages', pages)
  eleventy.addGlobalData('navigation', readNavigation(pages))
  eleventy.addGlobalData('version', readFileSync('pom.xml', 'utf8').match(/<revision>(.*)<\/revision>/)[1])
  eleventy.addFilter('from', (url, page) => relativeUrl(page.url, url))
  eleventy.addPassthroughCopy({
    ...copies,
    'site/theme/*.{css,js}': 'theme',
    [`${CONSOLE}/{tokens.css,icon.svg}`]: 'theme',
    [`${MERMAID}/{dist/mermaid.tiny.js,LICENSE}`]: 'theme/mermaid',
    [`${FONT}/{files/inter-latin-wght-*.woff2,LICENSE}`]: 'theme/inter'
  })
  return { dir: { input: 'site/theme', output: 'target/site' }, templateFormats: ['njk'] }
}
