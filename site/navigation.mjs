// Reads the navigation from the manual's table of contents. A heading of the second level begins a part, one of the
// third level begins a group in that part, and each link below a heading is an entry.
import { readFileSync } from 'node:fs'
import { dirname } from 'node:path/posix'
import { markdown, plainText } from './markdown.mjs'
import { CONTENTS, linkedFile } from './pages.mjs'

function entriesIn (tokens, pages) {
  return tokens.flatMap((token, i) => {
    if (token.type !== 'link_open') return []
    const text = plainText(tokens.slice(i, tokens.findIndex((each, j) => j > i && each.type === 'link_close')))
    const file = linkedFile(CONTENTS, token.attrGet('href').split('#')[0])
    return { title: text[0].toUpperCase() + text.slice(1), file, url: pages.find(page => page.file === file).url }
  })
}

function readParts (pages) {
  const parts = []
  markdown.parse(readFileSync(CONTENTS, 'utf8'), {}).forEach((token, i, tokens) => {
    if (token.type !== 'inline') return
    const { tag } = tokens[i - 1]
    if (tag === 'h2') parts.push({ title: token.content, groups: [{ entries: [] }] })
    else if (tag === 'h3') parts.at(-1).groups.push({ title: token.content, entries: [] })
    else parts.at(-1)?.groups.at(-1).entries.push(...entriesIn(token.children, pages))
  })
  return parts
}

/** Returns the parts, and by file the place of each page that is an entry or lies in an entry's directory. */
export function readNavigation (pages) {
  const parts = readParts(pages)
  const entries = parts.flatMap(part => part.groups.flatMap(group =>
    group.entries.map(each => ({ ...each, part: part.title, trail: `${group.title ?? part.title} › ${each.title}` }))))
  const places = Object.fromEntries(entries.map((each, i) => [each.file, { ...each, previous: entries[i - 1], next: entries[i + 1] }]))
  for (const { file } of pages) places[file] ??= entries.find(each => each.file === dirname(file))
  return { parts, places }
}
